"""Runs .ci/run in a small repository, whose mvnw writes the reports that a test asks for."""
import os
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

from suite_map import git

SUITES = """
[steps]
[kafka]
tests = kafka/*
[vault]
tests = vault/*
needs = pgbouncer
[cli]
tests = cli/*
packages = cli
[boot3]
[oldest]
"""

# The variable with the name of a class has the content of its test case, or "crash" for no report.
MAVEN = r"""#!/bin/bash
echo "mvnw $*" >>target/commands
[[ $* = *-Pslow* || $* = *-Pboot3* || $* = *=4.0.0* || $* = '-B verify' ]] || exit 0
for source in */src/test/java/a/*Tests.java; do
  class=$(basename "$source" .java)
  if [[ $* =~ includesFile=(.*) ]] && ! grep -q "a/$class.java" "${BASH_REMATCH[1]}"; then continue; fi
  echo "ran $class"
  reports=${source%%/*}/target/surefire-reports
  mkdir -p "$reports"
  [ "${!class}" = crash ] ||
    echo "<testsuite><testcase classname='a.$class' name='works'>${!class}</testcase></testsuite>" >"$reports/TEST-a.$class.xml"
done
eval "$AFTERWARDS"
"""


class RunTest(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.root = Path(folder.name)
        shutil.copytree(Path(__file__).parent, self.root / ".ci")
        self.write(".ci/suites.ini", SUITES)
        self.write(".gitignore", "target/")
        self.write("mvnw", MAVEN).chmod(0o755)
        self.write("target/bin/dpkg-query", "#!/bin/sh\necho query $4 >>target/commands; echo installed").chmod(0o755)
        self.write("cli/pom.xml", "<id>boot3</id>")
        for module, name in [("kafka", "Kafka"), ("kafka", "KafkaFault"), ("vault", "Vault"), ("cli", "Cli")]:
            self.write(f"{module}/src/test/java/a/{name}Tests.java", '@Tag("slow") class T')
        git(self.root, "init", "--quiet")
        git(self.root, "add", ".")

    def write(self, file, text):
        path = self.root / file
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
        return path

    def run_script(self, arguments, passes=True, **variables):
        environment = {**os.environ, "PATH": f"{self.root}/target/bin:{os.environ['PATH']}", **variables}
        done = subprocess.run([self.root / ".ci/run", *arguments.split()], env=environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        self.assertEqual(done.returncode == 0, passes, done.stdout)
        return done.stdout

    def failed_suites(self, arguments, **variables):
        output = self.run_script(arguments, passes=False, **variables)
        self.assertNotIn("SUCCESS", output)
        return [line.strip() for line in output.partition("FAILURE: these suites have failed:\n")[2].splitlines()]

    def test_a_run_that_passes_ends_with_its_totals(self):
        self.assertEqual(self.run_script("all").splitlines()[-1], "SUCCESS: 16 passed, 0 failed, 0 skipped")

    def test_all_goes_on_after_a_failure_and_names_the_suites_that_have_failed(self):
        self.assertEqual(
            self.failed_suites("all", VaultTests="<failure/>"),
            ["vault: 1 of its tests failed", "boot3: its step failed", "oldest: its step failed"],
        )

    def test_a_step_ends_at_its_first_failure(self):
        self.assertEqual(self.failed_suites("all", AFTERWARDS="[[ $* != *=3.5.0* ]]"), ["oldest: its step failed"])
        self.assertNotIn("=4.0.0", (self.root / "target/commands").read_text())

    def test_a_failed_build_fails_the_run_although_the_tests_have_passed(self):
        self.assertEqual(self.failed_suites("slow", AFTERWARDS="exit 1"), ["slow: its step failed"])

    def test_a_class_that_does_not_run_fails_its_suite(self):
        self.assertEqual(self.failed_suites("slow", KafkaFaultTests="crash"), ["kafka: 1 of its classes did not run, such as a.KafkaFaultTests"])

    def test_skipped_tests_are_no_evidence(self):
        self.assertEqual(
            self.failed_suites("slow", KafkaTests="<skipped/>", VaultTests="<skipped message='no DAPR_BIN'/>"),
            ["kafka: 1 of its tests failed", "vault: none of its tests passed"],
        )

    def test_the_checks_of_every_change_end_at_the_first_step_that_fails(self):
        self.write(".ci/suites.ini", "[steps]\n[verify]\n[samples]\n[release-samples]\n[fixtures]\n[databases]\n[lint]\n")
        self.assertEqual(self.failed_suites("", CliTests="<error/>"), ["verify: its step failed"])

    def test_a_named_suite_builds_and_installs_only_what_it_needs(self):
        for suite, expected in {"kafka": [], "vault": ["query pgbouncer"], "cli": ["mvnw -B package -Dmaven.test.skip -Preleases -pl cli -am"]}.items():
            commands = self.write("target/commands", "")
            self.run_script(suite)
            _version, *preparations, test = commands.read_text().splitlines()
            self.assertEqual(preparations, expected)
            self.assertIn(f"-pl {suite} -am test", test)

    def test_an_unknown_name_is_refused_with_the_names_of_the_suites(self):
        self.assertIn("'kafak' (expected: all, or some of kafka vault cli boot3 oldest)", self.run_script("kafak", passes=False))
