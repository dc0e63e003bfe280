"""Runs .ci/run in a small repository, whose mvnw writes the reports that a test asks for."""
import json
import os
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

import suite_records
from suite_map import SuiteMap, git

SUITES = """
[steps]
[known]
paths = .ci runtime/pubsub
[kafka]
tests = a/Kafka*
paths = runtime/pubsub
[vault]
tests = a/Vault*
[cli]
tests = a/Cli*
[boot4]
modules = cli
"""

# The variable with the name of a class has the content of its test case, or "crash" for no report.
MAVEN = r"""#!/bin/bash
[[ $* = *-Pslow* || $* = *-Pboot4* ]] || exit 0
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


class SuiteRecordsTest(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.root = Path(folder.name)
        shutil.copytree(Path(__file__).parent, self.root / ".ci", ignore=shutil.ignore_patterns("passed"))
        self.write(".ci/suites.ini", SUITES)
        self.write(".gitignore", "target/")
        self.write("mvnw", MAVEN).chmod(0o755)
        self.write("target/bin/dpkg-query", "#!/bin/sh\necho installed").chmod(0o755)
        self.write("pom.xml", "<project><artifactId>root</artifactId><properties><base>runtime</base></properties></project>")
        for module, dependency in {"runtime": "other", "kafka": "runtime", "vault": "${base}", "cli": "other"}.items():
            self.write(
                module + "/pom.xml",
                f"""<project><parent><artifactId>root</artifactId></parent><artifactId>{module}</artifactId><id>boot4</id>
                <dependencies><dependency><artifactId>{dependency}</artifactId></dependency></dependencies></project>""",
            )
        for module, name in [("kafka", "Kafka"), ("kafka", "KafkaFault"), ("vault", "Vault"), ("cli", "Cli")]:
            self.write(f"{module}/src/test/java/a/{name}Tests.java", '@Tag("slow") class T extends BaseTests')
        self.write("runtime/pubsub/Event.java", "")
        git(self.root, "init", "--quiet")
        git(self.root, "add", ".")

    def write(self, file, text):
        path = self.root / file
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
        return path

    def run_script(self, arguments, passes=True, **variables):
        environment = {**os.environ, "PATH": f"{self.root}/target/bin:{os.environ['PATH']}", **variables}
        done = subprocess.run([self.root / ".ci/run", *arguments.split()], env=environment, capture_output=True, text=True)
        self.assertEqual(done.returncode == 0, passes, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def pending(self, step="slow"):
        return [suite.name for suite in suite_records.pending(SuiteMap(self.root), step)]

    def test_a_run_resumes_with_the_suites_that_have_not_passed(self):
        self.run_script("suites", passes=False, VaultTests="<failure/>", AFTERWARDS="exit 1")
        self.assertIn("slow/vault boot4/boot4", self.run_script("status", passes=False))
        self.assertEqual(json.loads((self.root / ".ci/passed/slow/kafka.json").read_text())["passed"], 2)
        excludes = suite_records.excludes(SuiteMap(self.root), "slow")
        self.assertEqual(excludes, ["**/*$*", "a/KafkaFaultTests.java", "a/KafkaTests.java", "a/CliTests.java"])
        self.assertEqual([line for line in self.run_script("suites slow").splitlines() if line.startswith("ran ")], ["ran VaultTests"])
        self.run_script("suites")
        self.run_script("status")

    def test_a_terminated_run_records_the_complete_suites(self):
        self.run_script("suites", passes=False, KafkaFaultTests="crash", AFTERWARDS="kill $PPID")
        self.assertEqual(self.pending(), ["kafka"])

    def test_the_report_of_some_nested_classes_is_no_evidence(self):
        self.write("cli/src/test/java/a/CliTests.java", '@Tag("slow") class T { @Nested class One {} @Nested class Two {} }')
        one, two = (f"</testcase><testcase classname='a.CliTests${name}' name='works'>" for name in ["One", "Two"])
        self.run_script("suites", passes=False, CliTests=one, AFTERWARDS="exit 1")
        self.assertEqual(self.pending(), ["cli"])
        self.run_script("suites", passes=False, CliTests=one + two, AFTERWARDS="exit 1")
        self.assertEqual(self.pending(), [])

    def test_a_class_that_does_not_run_fails_the_step(self):
        self.assertIn("did not run, such as a.KafkaFaultTests", self.run_script("suites", passes=False, KafkaFaultTests="crash"))

    def test_skipped_tests_are_no_evidence(self):
        self.run_script("suites", passes=False, KafkaTests="<skipped/>", VaultTests="<skipped message='no DAPR_BIN'/>")
        self.assertEqual(self.pending(), ["kafka", "vault"])

    def test_a_whole_step_is_not_recorded_if_its_build_fails(self):
        self.run_script("suites boot4", passes=False, AFTERWARDS="exit 1")
        self.assertEqual(self.pending("boot4"), ["boot4"])

    def test_a_suite_whose_inputs_change_during_the_run_is_not_recorded(self):
        self.run_script("suites", passes=False, AFTERWARDS="echo new >runtime/pubsub/Event.java")
        self.assertEqual(self.pending(), ["kafka"])

    def test_nothing_is_recorded_for_the_programs_of_an_earlier_build(self):
        self.assertIn("No suite is recorded", self.run_script("slow"))
        self.assertEqual(self.pending(), ["kafka", "vault", "cli"])

    def test_a_failure_deletes_an_earlier_record(self):
        self.run_script("programs slow")
        self.run_script("programs slow", passes=False, CliTests="<error/>")
        self.assertEqual(self.pending(), ["cli"])

    def test_a_file_selects_the_suites_that_depend_on_it(self):
        self.run_script("suites slow")
        for file, suites in {
            "runtime/pubsub/New.java": ["kafka"],
            "runtime/Unknown.java": ["kafka", "vault"],
            "unknown.config": ["kafka", "vault", "cli"],
            "vault/src/test/java/a/Server.java": ["vault"],
            "vault/src/test/java/a/BaseTests.java": ["vault"],
            "vault/src/test/java/a/QuickTests.java": [],
            "runtime/src/test/java/a/Fake.java": [],
            "runtime/README.md": [],
        }.items():
            path = self.write(file, "new")
            self.assertEqual(self.pending(), suites, file)
            path.unlink()
        (self.root / "runtime/pubsub/Event.java").rename(self.root / "runtime/pubsub/Message.java")
        self.assertEqual(self.pending(), ["kafka"])

    def test_a_record_with_a_merge_conflict_is_pending(self):
        self.run_script("suites slow")
        self.write(".ci/passed/slow/cli.json", "<<<<<<< HEAD")
        self.assertEqual(self.pending(), ["cli"])
