"""Checks suites.ini against this repository."""
import re
import unittest
from pathlib import Path

from suite_map import SuiteMap, matching

ROOT = Path(__file__).resolve().parent.parent


class SuiteMapTest(unittest.TestCase):
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        cls.tree = SuiteMap(ROOT)

    def values(self, key):
        return {word for name in self.tree.names for word in self.tree.words(name, key)}

    def test_every_path_exists(self):
        modules = (self.values("packages") - {"all"}) | set(self.tree.step_of)
        self.assertEqual([module for module in modules if not (ROOT / module / "pom.xml").exists()], [])

    def test_every_pattern_matches_and_every_suite_has_a_step(self):
        self.assertEqual([pattern for pattern in self.values("tests") if not matching(self.tree.test_classes, [pattern])], [])
        script = self.tree.text(".ci/run")
        steps = {suite.step for suite in self.tree.suites}
        self.assertEqual(steps, set(re.findall(r"^step_(\w+)\(\)", script, re.M)))
        self.assertEqual(steps, set(re.search(r"^all_steps=\((.+)\)", script, re.M)[1].split()))

    def test_every_need_can_be_installed(self):
        self.assertEqual(self.values("needs"), set(re.findall(r"^install_(\w+)\(\)", self.tree.text(".ci/servers.sh"), re.M)))

    def test_every_test_that_verify_leaves_out_is_in_a_suite(self):
        others = set(self.tree.test_classes).difference(*(suite.tests for suite in self.tree.suites))
        # The step kubernetes runs it.
        self.assertEqual([Path(test).stem for test in others], ["GettingStartedTests"])

    def test_no_class_only_inherits_the_tag_slow(self):
        """The map would not find such a class, and verify would leave it out."""
        texts = {file: self.tree.text(file) for file in self.tree.files if file.endswith((".java", ".kt"))}
        tagged = {Path(file).stem for file, text in texts.items() if 'Tag("slow")' in text}
        others = [file for file in self.tree.test_sources if file not in self.tree.test_classes and Path(file).stem.endswith("Tests")]
        self.assertEqual([file for file in others if tagged.intersection(re.findall(r"(?:extends|implements) (\w+)", texts[file]))], [])
