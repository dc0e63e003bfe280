#!/usr/bin/env python3
"""Selects suites, and reads and writes their records in .ci/passed, for .ci/run. A suite is pending unless its record has the hash of
its present inputs. A NAME is a suite, a step, or STEP/SUITE; no name stands for all suites.

usage: suite_records.py select NAME...         prints the suites as STEP/SUITE
       suite_records.py pending NAME...        prints those that are pending
       suite_records.py includes NAME...       prints their test classes, for Surefire
       suite_records.py modules NAME...        prints the modules of these classes
       suite_records.py values KEY NAME...     prints what suites.ini has for them under a key
       suite_records.py hashes                 prints the hash of every suite
       suite_records.py record HASHES STATUS NAME...
           records the suites that Surefire's reports show as passed. HASHES is a file with the output of "hashes" from before the
           build, and STATUS the exit status of the step.
       suite_records.py check NAME...          fails unless the reports show the suites as passed
"""
import json
import re
import sys
from collections import Counter
from datetime import datetime, timezone
from pathlib import Path

import check_skips
from suite_map import SuiteMap, class_name, module_of


def record_file(tree, suite):
    return tree.root / ".ci/passed" / f"{suite}.json"


def is_pending(tree, suite):
    try:
        return json.loads(record_file(tree, suite).read_text())["inputs"] != tree.hash(suite)
    except (FileNotFoundError, ValueError, KeyError):
        return True


def select(tree, *names):
    names_of = {suite: {suite.name, suite.step, str(suite)} for suite in tree.suites}
    if unknown := set(names).difference(*names_of.values()):
        sys.exit(f"There is no such suite: '{min(unknown)}' (expected: all, status, or some of {' '.join(tree.names)}).")
    return [suite for suite in tree.suites if not names or names_of[suite].intersection(names)]


def pending(tree, *names):
    return [suite for suite in select(tree, *names) if is_pending(tree, suite)]


def includes(tree, *names):
    return sorted({class_name(test).replace(".", "/") + ".java" for suite in select(tree, *names) for test in suite.tests})


def modules(tree, *names):
    return sorted({module_of(test) for suite in select(tree, *names) for test in suite.tests})


def values(tree, key, *names):
    return sorted({word for suite in select(tree, *names) for word in tree.words(suite.name, key)})


def hashes(tree):
    return [f"{suite} {tree.hash(suite)}" for suite in tree.suites]


def reports_of(tree, test):
    """Returns the reports of a test class and of its nested classes."""
    name = re.compile(rf"TEST-{re.escape(class_name(test))}([$-].*)?\.xml")
    return [report for report in (tree.root / module_of(test)).glob("target/surefire-reports/*") if name.fullmatch(report.name)]


def has_every_nested_class(source, reports):
    """Surefire writes the report of a class after each nested class, so a JVM that was killed can leave a part of it."""
    tests = "\n".join(test for _, test in check_skips.results(reports))
    return all(re.search(rf"\${name}\b", tests) for name in re.findall(r"@Nested\b.*?\sclass (\w+)", source, re.S))


def fault_of(tree, suite, has_step_passed):
    """Returns why the suite has not passed, or None."""
    if not suite.tests:
        return None if has_step_passed else "its step failed"
    by_test = {test: reports_of(tree, test) for test in suite.tests}
    counts = Counter(outcome for outcome, _ in check_skips.checked_results(sum(by_test.values(), [])))
    if counts["failed"]:
        return f"{counts['failed']} of its tests failed"
    if missing := [test for test, found in by_test.items() if not found]:
        return f"{len(missing)} of its classes did not run, such as {class_name(missing[0])}"
    if not has_step_passed and not all(has_every_nested_class(tree.text(test), found) for test, found in by_test.items()):
        return "one of its nested classes did not run"
    return None if counts["passed"] else "none of its tests passed"


def record_suite(tree, suite, hashes_before):
    """Writes the record, or returns why not."""
    if f"{suite} {tree.hash(suite)}" not in hashes_before:
        return "its inputs changed during the run"
    time = datetime.now(timezone.utc).isoformat(timespec="seconds")
    record_file(tree, suite).parent.mkdir(parents=True, exist_ok=True)
    record_file(tree, suite).write_text(json.dumps({"inputs": tree.hash(suite), "time": time}) + "\n")
    return None


def summary(faults):
    lines = [f"The suite {suite} " + (f"has not passed: {fault}." if fault else "has passed.") for suite, fault in faults.items()]
    if any(faults.values()):
        sys.exit("\n".join(lines))
    return lines


def check(tree, *names):
    return summary({suite: fault_of(tree, suite, True) for suite in select(tree, *names)})


def record(tree, hashes_file, status, *names):
    before = Path(hashes_file).read_text().splitlines()
    return summary({suite: fault_of(tree, suite, status == "0") or record_suite(tree, suite, before) for suite in select(tree, *names)})


if __name__ == "__main__":
    commands = {command.__name__: command for command in (select, pending, includes, modules, values, hashes, record, check)}
    if len(sys.argv) < 2 or sys.argv[1] not in commands:
        sys.exit(__doc__)
    for line in commands[sys.argv[1]](SuiteMap(Path(__file__).resolve().parent.parent), *sys.argv[2:]):
        print(line)
