"""Finds the test classes of each suite, by the rules at the top of suites.ini."""
import configparser
import fnmatch
import re
import subprocess
from pathlib import Path
from typing import NamedTuple

TEST_SOURCES = re.compile("/src/test/(?:java|kotlin)/")
# The step for the modules that no other step has. It runs only the tests with this tag.
SLOW = "slow"


class Suite(NamedTuple):
    """The part of a suite that one step runs."""

    name: str
    step: str
    # The source files of its test classes; none if the suite is the whole step.
    tests: tuple[str, ...]

    def __str__(self):
        return f"{self.step}/{self.name}"


def git(root, *arguments):
    return subprocess.run(["git", "-C", root, *arguments], check=True, stdout=subprocess.PIPE, encoding="utf-8").stdout


def class_name(source):
    return TEST_SOURCES.split(source)[1].rpartition(".")[0].replace("/", ".")


def module_of(source):
    return TEST_SOURCES.split(source)[0]


def matching(files, patterns):
    return sorted({file for pattern in patterns for file in fnmatch.filter(files, pattern)})


class SuiteMap:
    """Reads the working tree, so changes and new files count before their commit."""

    def __init__(self, root):
        self.root = Path(root)
        listed = git(root, "ls-files", "-z", "--cached", "--others", "--exclude-standard").split("\0")
        self.files = sorted({file for file in listed if (self.root / file).is_file()})
        self.test_sources = [file for file in self.files if TEST_SOURCES.search(file)]
        self.ini = configparser.ConfigParser()
        self.ini.read_string(self.text(".ci/suites.ini"))
        self.step_of = {module: step for step in self.ini["steps"] for module in self.words("steps", step)}
        self.test_classes = [file for file in self.test_sources if self._needs_a_suite(file)]
        self.names = [name for name in self.ini.sections() if name != "steps"]
        self.suites = [suite for name in self.names for suite in self._parts(name)]

    def words(self, section, key):
        return tuple(self.ini[section].get(key, "").split())

    def text(self, file):
        return (self.root / file).read_text(encoding="utf-8")

    def _needs_a_suite(self, file):
        """Returns whether the file is a test class that a step with several suites runs."""
        if not Path(file).stem.endswith("Tests"):
            return False
        source = self.text(file)
        return not re.search(r"^(public )?abstract class", source, re.M) and (module_of(file) in self.step_of or f'Tag("{SLOW}")' in source)

    def _parts(self, name):
        if not self.words(name, "tests"):
            return [Suite(name, name, ())]
        by_step = {}
        for test in matching(self.test_classes, self.words(name, "tests")):
            by_step.setdefault(self.step_of.get(module_of(test), SLOW), []).append(test)
        return [Suite(name, step, tuple(tests)) for step, tests in by_step.items()]
