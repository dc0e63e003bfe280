"""Checks suites.ini against this repository."""
import re
import unittest
from collections import Counter
from pathlib import Path

from suite_map import SuiteMap, below

ROOT = Path(__file__).resolve().parent.parent
RUNTIME = "runtime/src/main/java/dev/inlay/"


class SuiteMapTest(unittest.TestCase):
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        cls.tree = SuiteMap(ROOT)
        cls.inputs = {suite: cls.tree.inputs(suite) for suite in cls.tree.suites}

    def selected_by(self, file):
        self.assertIn(file, self.tree.module_of)
        return {suite.name for suite, inputs in self.inputs.items() if file in inputs}

    def test_every_path_exists(self):
        paths = {path for name in self.tree.ini.sections() for key in ("paths", "modules") for path in self.tree.words(name, key)}
        self.assertEqual([path for path in paths | set(self.tree.step_of) if not (ROOT / path).exists()], [])

    def test_every_pattern_matches_and_every_suite_has_a_step(self):
        patterns = [pattern for name in self.tree.names for pattern in self.tree.words(name, "tests")]
        self.assertEqual([pattern for pattern in patterns if not self.tree.matching(pattern)], [])
        self.assertEqual({suite.name for suite in self.tree.suites}, set(self.tree.names))

    def test_a_test_is_in_one_suite_at_most(self):
        counts = Counter(test for suite in self.tree.suites for test in suite.tests)
        self.assertEqual([test for test, count in counts.items() if count > 1], [])

    def test_a_step_that_can_be_left_out_has_no_test_outside_of_a_suite(self):
        others = below(self.tree.test_classes, ["tests/cluster", "tests/browser"]).difference(*(suite.tests for suite in self.inputs))
        # The step kubernetes always runs it.
        self.assertEqual([Path(test).stem for test in others], ["GettingStartedTests"])

    def test_boot4_has_every_module_with_tests_for_that_profile(self):
        with_tests = {self.tree.module_of[test] for test in self.tree.test_classes}
        modules = {module for module in with_tests if "<id>boot4</id>" in self.tree.text(module + "/pom.xml")}
        self.assertEqual(modules - below(modules, self.tree.words("boot4", "modules")), set())

    def test_a_suite_has_the_classes_that_its_tests_and_its_component_import(self):
        sources = {file.partition("/src/main/java/")[2]: file for file in self.tree.files}
        missing = set()
        for suite, inputs in self.inputs.items():
            for file in [*suite.tests, *below(inputs, [f"components/{suite.name}/src/main/java"])]:
                for name in re.findall(r"^import (?:static )?(dev\.inlay[a-z0-9.]*\.[A-Z]\w*)", self.tree.text(file), re.M):
                    source = sources.get(name.replace(".", "/") + ".java")
                    if source and source not in inputs:
                        missing.add(f"{suite.name}: {Path(source).parent}")
        self.assertEqual(sorted(missing), [])

    def test_shared_code_selects_the_suites_that_run_it(self):
        self.assertIn("cluster", self.selected_by(RUNTIME + "ClusterTopology.java"))
        self.assertLessEqual({"kafka", "rabbitmq", "postgres", "redis", "mongodb"}, self.selected_by(RUNTIME + "block/ComponentClient.java"))
        self.assertIn("outbox", self.selected_by("components/postgres/pom.xml"))
        self.assertIn("installation", self.selected_by("k8s/charts/inlay/values.yaml"))

    def test_a_component_does_not_select_the_suite_of_another_one(self):
        self.assertEqual(self.selected_by("components/vault/pom.xml"), {"vault", "sidecar", "releases"})
        self.assertEqual(self.selected_by("README.md"), set())
