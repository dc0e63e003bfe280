"""Checks suites.ini against this repository."""
import re
import unittest
from pathlib import Path

from suite_map import SuiteMap, matching, module_of

ROOT = Path(__file__).resolve().parent.parent
RUNTIME = "runtime/src/main/java/dev/inlay/"


class SuiteMapTest(unittest.TestCase):
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        cls.tree = SuiteMap(ROOT)
        cls.inputs = {suite: cls.tree.inputs(suite) for suite in cls.tree.suites}

    def selected_by(self, file):
        self.assertIn(file, self.tree.files)
        return {suite.name for suite, inputs in self.inputs.items() if file in inputs}

    def values(self, key):
        return {word for name in self.tree.names for word in self.tree.words(name, key)}

    def test_every_path_exists(self):
        modules = (self.values("packages") - {"all"}) | set(self.tree.step_of)
        self.assertEqual([module for module in modules if not (ROOT / module / "pom.xml").exists()], [])
        self.assertEqual([pattern for pattern in self.values("reads") if not matching(self.tree.files, [pattern])], [])

    def test_every_pattern_matches_and_every_suite_has_a_step(self):
        self.assertEqual([pattern for pattern in self.values("tests") if not matching(self.tree.test_classes, [pattern])], [])
        script = self.tree.text(".ci/run")
        steps = {suite.step for suite in self.tree.suites}
        self.assertEqual(steps, set(re.findall(r"^step_(\w+)\(\)", script, re.M)))
        self.assertEqual(steps, set(re.search(r"^all_steps=\((.+)\)", script, re.M)[1].split()))

    def test_every_need_can_be_installed(self):
        self.assertEqual(self.values("needs"), set(re.findall(r"^install_(\w+)\(\)", self.tree.text(".ci/servers.sh"), re.M)))

    def test_every_test_that_verify_leaves_out_is_in_a_suite(self):
        others = set(self.tree.test_classes).difference(*(suite.tests for suite in self.inputs))
        # The step kubernetes runs it.
        self.assertEqual([Path(test).stem for test in others], ["GettingStartedTests"])

    def test_no_class_only_inherits_the_tag_slow(self):
        """The map would not find such a class, and verify would leave it out."""
        texts = {file: self.tree.text(file) for file in self.tree.files if file.endswith((".java", ".kt"))}
        tagged = {Path(file).stem for file, text in texts.items() if 'Tag("slow")' in text}
        others = [file for file in self.tree.test_sources if file not in self.tree.test_classes and Path(file).stem.endswith("Tests")]
        self.assertEqual([file for file in others if tagged.intersection(re.findall(r"(?:extends|implements) (\w+)", texts[file]))], [])

    def test_boot4_has_every_module_with_tests_for_that_profile(self):
        modules = {module for module in set(map(module_of, self.tree.test_sources)) if "<id>boot4</id>" in self.tree.text(module + "/pom.xml")}
        self.assertEqual([module for module in modules if not matching([module + "/src"], self.tree.words("boot4", "reads"))], [])

    def test_shared_code_selects_every_suite(self):
        for file in [RUNTIME + "ClusterTopology.java", "components/postgres/pom.xml", "k8s/charts/inlay/values.yaml"]:
            self.assertEqual(self.selected_by(file), set(self.tree.names))

    def test_a_test_or_a_page_does_not_select_the_suites_that_do_not_read_it(self):
        self.assertEqual(self.selected_by("tests/brokers/src/test/java/dev/inlay/brokers/KafkaGroupTests.java"), {"kafka", "verify", "lint"})
        self.assertEqual(self.selected_by("README.md"), {"verify", "lint", "smoke", "site"})
