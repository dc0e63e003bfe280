"""Runs .ci/run in a small repository, whose mvnw writes the reports that a test asks for."""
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
[kafka]
tests = kafka/*
reads = docs/kafka.md
[vault]
tests = vault/*
needs = pgbouncer
[cli]
tests = cli/*
packages = cli
[boot4]
"""

# The variable with the name of a class has the content of its test case, or "crash" for no report.
MAVEN = r"""#!/bin/bash
echo "mvnw $*" >>target/commands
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
        self.write("target/bin/dpkg-query", "#!/bin/sh\necho query $4 >>target/commands; echo installed").chmod(0o755)
        self.write("cli/pom.xml", "<id>boot4</id>")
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
        self.run_script("all", passes=False, VaultTests="<failure/>", AFTERWARDS="exit 1")
        self.assertIn("slow/vault boot4/boot4", self.run_script("status", passes=False))
        self.assertEqual([line for line in self.run_script("all slow").splitlines() if line.startswith("ran ")], ["ran VaultTests"])
        self.run_script("all")
        self.run_script("status")

    def test_a_terminated_run_records_the_complete_suites(self):
        self.run_script("all", passes=False, KafkaFaultTests="crash", AFTERWARDS="kill $PPID")
        self.assertEqual(self.pending(), ["kafka"])

    def test_the_report_of_some_nested_classes_is_no_evidence(self):
        self.write("cli/src/test/java/a/CliTests.java", '@Tag("slow") class T { @Nested class One {} @Nested class Two {} }')
        one, two = (f"</testcase><testcase classname='a.CliTests${name}' name='works'>" for name in ["One", "Two"])
        self.run_script("all", passes=False, CliTests=one, AFTERWARDS="exit 1")
        self.assertEqual(self.pending(), ["cli"])
        self.run_script("all", passes=False, CliTests=one + two, AFTERWARDS="exit 1")
        self.assertEqual(self.pending(), [])

    def test_a_class_that_does_not_run_fails_the_step(self):
        for command in ["all", "kafka"]:
            self.assertIn("did not run, such as a.KafkaFaultTests", self.run_script(command, passes=False, KafkaFaultTests="crash"))

    def test_skipped_tests_are_no_evidence(self):
        self.run_script("all", passes=False, KafkaTests="<skipped/>", VaultTests="<skipped message='no DAPR_BIN'/>")
        self.assertEqual(self.pending(), ["kafka", "vault"])

    def test_a_whole_step_is_not_recorded_if_its_build_fails(self):
        self.run_script("all boot4", passes=False, AFTERWARDS="exit 1")
        self.assertEqual(self.pending("boot4"), ["boot4"])

    def test_a_suite_whose_inputs_change_during_the_run_is_not_recorded(self):
        self.run_script("all", passes=False, AFTERWARDS="mkdir docs; echo new >docs/kafka.md")
        self.assertEqual(self.pending(), ["kafka"])

    def test_only_the_check_of_a_release_writes_and_reads_records(self):
        self.run_script("slow")
        self.assertEqual(self.pending(), ["kafka", "vault", "cli"])
        self.run_script("all")
        self.assertIn("ran CliTests", self.run_script("cli", passes=False, CliTests="<error/>"))

    def test_a_named_suite_builds_and_installs_only_what_it_needs(self):
        for suite, expected in {"kafka": [], "vault": ["query pgbouncer"], "cli": ["mvnw -B package -Dmaven.test.skip -Preleases -pl cli -am"]}.items():
            commands = self.write("target/commands", "")
            self.run_script(suite)
            _version, *preparations, test = commands.read_text().splitlines()
            self.assertEqual(preparations, expected)
            self.assertIn(f"-pl {suite} -am test", test)

    def test_an_unknown_name_is_refused_with_the_names_of_the_suites(self):
        self.assertIn("'kafak' (expected: all, status, or some of kafka vault cli boot4)", self.run_script("kafak", passes=False))

    def test_a_file_selects_the_suites_that_depend_on_it(self):
        self.run_script("all slow")
        for file, suites in {
            "docs/kafka.md": ["kafka"],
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
        self.assertEqual(self.pending(), ["kafka", "vault", "cli"])

    def test_a_record_with_a_merge_conflict_is_pending(self):
        self.run_script("all slow")
        self.write(".ci/passed/slow/cli.json", "<<<<<<< HEAD")
        self.assertEqual(self.pending(), ["cli"])
