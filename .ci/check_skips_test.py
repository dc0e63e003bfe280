import contextlib
import io
import tempfile
import unittest
from pathlib import Path

import check_skips

PASSED = '<testcase classname="a.Tests" name="passes"/>'


def exit_code(*suites):
    with tempfile.TemporaryDirectory() as folder, contextlib.redirect_stdout(io.StringIO()), contextlib.redirect_stderr(io.StringIO()):
        reports = Path(folder, "module/target/surefire-reports")
        reports.mkdir(parents=True)
        for number, tests in enumerate(suites):
            (reports / f"TEST-{number}.xml").write_text(f'<testsuite name="a.Tests">{tests}</testsuite>')
        return check_skips.main(folder)


def skipped(name, message):
    return f'<testcase classname="a.{name}" name="test"><skipped message="{message}"/></testcase>'


class CheckSkipsTest(unittest.TestCase):
    def test_a_listed_skip_passes(self):
        self.assertEqual(exit_code(PASSED, skipped("DaprdRedisTests", "set DAPR_BIN")), 0)

    def test_another_skip_fails(self):
        self.assertEqual(exit_code(PASSED, skipped("RabbitTests", "RabbitMQ is not installed")), 1)

    def test_a_class_whose_tests_did_not_start_fails(self):
        self.assertEqual(exit_code(PASSED, ""), 1)

    def test_a_step_without_tests_fails(self):
        self.assertEqual(exit_code(), 1)
