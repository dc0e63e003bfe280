#!/usr/bin/env python3
"""Reads and writes the records in .ci/passed, for .ci/run. A suite is pending unless its record has the hash of its present inputs.

usage: suite_records.py pending [STEP]     prints the pending suites
       suite_records.py includes STEP      prints the test classes of the pending suites, for Surefire
       suite_records.py excludes STEP      prints those of the other suites
       suite_records.py hashes             prints the hash of every suite
       suite_records.py record STEP HASHES STATUS SCOPE
           records the suites that Surefire's reports show as passed. HASHES is a file with the output of "hashes" from before the
           build, and STATUS the exit status of the step. With the SCOPE "full" the step ran all its suites, otherwise the pending ones.
"""
import json
import re
import sys
from collections import Counter
from datetime import datetime, timezone
from pathlib import Path

import check_skips
from suite_map import SuiteMap, class_name

# Surefire's default, which a file of excludes replaces.
NESTED_CLASSES = "**/*$*"


def record_file(tree, suite):
    return tree.root / ".ci/passed" / f"{suite}.json"


def is_pending(tree, suite):
    try:
        return json.loads(record_file(tree, suite).read_text())["inputs"] != tree.hash(suite)
    except (FileNotFoundError, ValueError, KeyError):
        return True


def suites_of(tree, step):
    return [suite for suite in tree.suites if step in (None, suite.step)]


def pending(tree, step=None):
    return [suite for suite in suites_of(tree, step) if is_pending(tree, suite)]


def patterns(suites):
    return [class_name(test).replace(".", "/") + ".java" for suite in suites for test in suite.tests]


def includes(tree, step):
    return patterns(pending(tree, step))


def excludes(tree, step):
    return [NESTED_CLASSES] + patterns(suite for suite in suites_of(tree, step) if not is_pending(tree, suite))


def hashes(tree):
    return [f"{suite} {tree.hash(suite)}" for suite in tree.suites]


def reports_of(tree, test):
    """Returns the reports of a test class and of its nested classes."""
    name = re.compile(rf"TEST-{re.escape(class_name(test))}([$-].*)?\.xml")
    return [report for report in (tree.root / tree.module_of[test]).glob("target/surefire-reports/*") if name.fullmatch(report.name)]


def has_every_nested_class(source, reports):
    """Surefire writes the report of a class after each nested class, so a JVM that was killed can leave a part of it."""
    tests = "\n".join(test for _, test in check_skips.results(reports))
    return all(re.search(rf"\${name}\b", tests) for name in re.findall(r"@Nested\b.*?\sclass (\w+)", source, re.S))


def record_suite(tree, suite, hashes_before, has_step_passed):
    """Writes the record, or returns why the suite has not passed."""
    by_test = {test: reports_of(tree, test) for test in suite.tests}
    reports = sum(by_test.values(), []) if suite.tests else check_skips.reports(tree.root)
    counts = Counter(outcome for outcome, _ in check_skips.checked_results(reports))
    if counts["failed"]:
        # A flaky suite must not keep the record of an earlier run.
        record_file(tree, suite).unlink(missing_ok=True)
        return f"{counts['failed']} of its tests failed"
    if missing := [test for test, found in by_test.items() if not found]:
        return f"{len(missing)} of its classes did not run, such as {class_name(missing[0])}"
    if not has_step_passed and not all(has_every_nested_class(tree.text(test), found) for test, found in by_test.items()):
        return "one of its nested classes did not run"
    if not suite.tests and not has_step_passed:
        return "its step failed"
    if not counts["passed"]:
        return "none of its tests passed"
    if f"{suite} {tree.hash(suite)}" not in hashes_before:
        return "its inputs changed during the run"
    if is_pending(tree, suite):
        time = datetime.now(timezone.utc).isoformat(timespec="seconds")
        content = {"inputs": tree.hash(suite), "passed": counts["passed"], "skipped": counts["skipped"], "time": time}
        record_file(tree, suite).parent.mkdir(parents=True, exist_ok=True)
        record_file(tree, suite).write_text(json.dumps(content) + "\n")
    return None


def record(tree, step, hashes_file, status, scope):
    hashes_before = Path(hashes_file).read_text().splitlines()
    suites = suites_of(tree, step) if scope == "full" else pending(tree, step)
    faults = {suite: record_suite(tree, suite, hashes_before, status == "0") for suite in suites}
    lines = [f"The suite {suite} " + (f"is not recorded: {fault}." if fault else "has passed.") for suite, fault in faults.items()]
    if any(faults.values()):
        sys.exit("\n".join(lines))
    return lines


if __name__ == "__main__":
    commands = {command.__name__: command for command in (pending, includes, excludes, hashes, record)}
    if len(sys.argv) < 2 or sys.argv[1] not in commands:
        sys.exit(__doc__)
    for line in commands[sys.argv[1]](SuiteMap(Path(__file__).resolve().parent.parent), *sys.argv[2:]):
        print(line)
