#!/usr/bin/env python3
"""Counts the tests in Surefire's reports below a folder; fails if none ran, or if one was skipped that allowed-skips.txt lacks."""
import re
import sys
from pathlib import Path
from xml.etree import ElementTree


def reports(folder):
    return sorted(Path(folder).glob("**/surefire-reports/TEST-*.xml"))


def results(files):
    """Yields the outcome of each test and its description."""
    for report in files:
        suite = ElementTree.parse(report).getroot()
        # An assumption in @BeforeAll leaves a report without any test, and without its message.
        if suite.find("testcase") is None:
            yield "skipped", f"{suite.get('name')}: no test ran"
        for test in suite.iter("testcase"):
            name = f"{test.get('classname')}.{test.get('name')}"
            skipped = test.find("skipped")
            if skipped is not None:
                message = (skipped.get("message") or skipped.text or "").partition("\n\tat ")[0]
                yield "skipped", name + ": " + " ".join(message.split())
            elif test.find("failure") is not None or test.find("error") is not None:
                yield "failed", name
            else:
                yield "passed", name


def checked_results(files):
    """As results, but a test fails if it is skipped without a reason in allowed-skips.txt."""
    lines = Path(__file__).with_name("allowed-skips.txt").read_text().splitlines()
    allowed = [re.compile(line) for line in lines if line and not line.startswith("#")]
    for outcome, test in results(files):
        if outcome == "skipped" and not any(pattern.search(test) for pattern in allowed):
            print(f"Skipped, but not in .ci/allowed-skips.txt: {test}", file=sys.stderr)
            outcome = "failed"
        yield outcome, test


def main(folder):
    counts = {"passed": 0, "failed": 0, "skipped": 0}
    for outcome, _ in checked_results(reports(folder)):
        counts[outcome] += 1
    print(", ".join(f"{count} {outcome}" for outcome, count in counts.items()))
    return 0 if counts["passed"] and not counts["failed"] else 1


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]))
