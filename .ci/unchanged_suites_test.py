import fnmatch
import tempfile
import unittest
from pathlib import Path

import unchanged_suites
from unchanged_suites import git

ROOT = Path(__file__).resolve().parent.parent

SUITES = """
[group]
events = runtime/pubsub
[kafka]
tests = a/*Kafka*
paths = kafka ${group:events}
[vault]
tests = a/vault/*
paths = vault
"""


class UnchangedSuitesTest(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.root = folder.name
        git(self.root, "init")
        for file in ["kafka/Broker.java", "vault/Store.java", "runtime/pubsub/Event.java", "README.md"]:
            self.write(file, file)
        self.write(".ci/suites.ini", SUITES)
        self.commit()
        self.write(unchanged_suites.LAST_FULL_RUN, git(self.root, "rev-parse", "HEAD"))
        self.commit()

    def write(self, file, text):
        Path(self.root, file).parent.mkdir(parents=True, exist_ok=True)
        Path(self.root, file).write_text(text)

    def commit(self):
        git(self.root, "add", ".")
        git(self.root, "-c", "user.name=test", "-c", "user.email=test@example.com", "commit", "-m", "Change")

    def unchanged(self):
        return list(unchanged_suites.unchanged(self.root))

    def test_a_change_elsewhere_runs_no_suite(self):
        self.write("README.md", "new")
        self.commit()
        self.assertEqual(self.unchanged(), ["kafka", "vault"])

    def test_a_change_of_an_earlier_commit_runs_the_suites_of_its_group(self):
        for file in ["runtime/pubsub/Event.java", "README.md"]:
            self.write(file, "new")
            self.commit()
        self.assertEqual(self.unchanged(), ["vault"])

    def test_a_file_that_moves_away_runs_its_suite(self):
        git(self.root, "mv", "vault/Store.java", "Store.java")
        self.commit()
        self.assertEqual(self.unchanged(), ["kafka"])

    def test_changes_and_new_files_count_before_their_commit(self):
        self.write("vault/Store.java", "new")
        self.write("kafka/New.java", "new")
        self.assertEqual(self.unchanged(), [])

    def test_everything_runs_if_the_last_full_run_is_not_in_the_history(self):
        for commit in ["f" * 40, ""]:
            self.write(unchanged_suites.LAST_FULL_RUN, commit)
            self.assertEqual(self.unchanged(), [])


class SuitesOfThisRepositoryTest(unittest.TestCase):
    suites = unchanged_suites.suites(ROOT)

    def test_every_path_exists(self):
        self.assertEqual([path for _, paths in self.suites.values() for path in paths if not (ROOT / path).exists()], [])

    def test_a_test_is_in_one_suite_at_most_and_that_watches_its_source(self):
        files = git(ROOT, "ls-files", "*/src/test/java/*Tests.java").splitlines()
        owners = {}
        for name, (patterns, paths) in self.suites.items():
            for pattern in patterns:
                tests = fnmatch.filter(files, "*/src/test/java/" + pattern)
                self.assertTrue(tests, pattern)
                for test in tests:
                    self.assertEqual(owners.setdefault(test, name), name, test)
                    self.assertTrue(any(test.startswith(path + "/") for path in paths), f"{name} does not watch {test}")
