#!/usr/bin/env python3
"""Answers the questions of .ci/run about suites. A NAME is a suite, a step, or STEP/SUITE; no name stands for all suites.

usage: suites.py select NAME...         prints the suites as STEP/SUITE
       suites.py includes NAME...       prints their test classes, for Surefire
       suites.py modules NAME...        prints the modules of these classes
       suites.py values KEY NAME...     prints what suites.ini has for them under a key
       suites.py faults NAME...         prints those whose test classes Surefire's reports do not show as passed, with the reason
"""
import re
import sys
from collections import Counter
from pathlib import Path

import check_skips
from suite_map import SuiteMap, class_name, module_of


def select(tree, *names):
    names_of = {suite: {suite.name, suite.step, str(suite)} for suite in tree.suites}
    if unknown := set(names).difference(*names_of.values()):
        sys.exit(f"There is no such suite: '{min(unknown)}' (expected: all, or some of {' '.join(tree.names)}).")
    return [suite for suite in tree.suites if not names or names_of[suite].intersection(names)]


def includes(tree, *names):
    return sorted({class_name(test).replace(".", "/") + ".java" for suite in select(tree, *names) for test in suite.tests})


def modules(tree, *names):
    return sorted({module_of(test) for suite in select(tree, *names) for test in suite.tests})


def values(tree, key, *names):
    return sorted({word for suite in select(tree, *names) for word in tree.words(suite.name, key)})


def reports_of(tree, test):
    """Returns the reports of a test class and of its nested classes."""
    name = re.compile(rf"TEST-{re.escape(class_name(test))}([$-].*)?\.xml")
    return [report for report in (tree.root / module_of(test)).glob("target/surefire-reports/*") if name.fullmatch(report.name)]


def fault_of(tree, suite):
    """Returns why the test classes of the suite have not passed, or None."""
    by_test = {test: reports_of(tree, test) for test in suite.tests}
    counts = Counter(outcome for outcome, _ in check_skips.checked_results(sum(by_test.values(), [])))
    if counts["failed"]:
        return f"{counts['failed']} of its tests failed"
    if missing := [test for test, found in by_test.items() if not found]:
        return f"{len(missing)} of its classes did not run, such as {class_name(missing[0])}"
    return None if counts["passed"] else "none of its tests passed"


def faults(tree, *names):
    return [f"{suite.name}: {fault}" for suite in select(tree, *names) if suite.tests and (fault := fault_of(tree, suite))]


if __name__ == "__main__":
    commands = {command.__name__: command for command in (select, includes, modules, values, faults)}
    if len(sys.argv) < 2 or sys.argv[1] not in commands:
        sys.exit(__doc__)
    for line in commands[sys.argv[1]](SuiteMap(Path(__file__).resolve().parent.parent), *sys.argv[2:]):
        print(line)
