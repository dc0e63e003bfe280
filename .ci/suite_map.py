"""Finds the test classes and the input files of each suite, by the rules at the top of suites.ini."""
import configparser
import fnmatch
import functools
import hashlib
import os
import re
import subprocess
from pathlib import Path
from typing import NamedTuple

from maven_modules import Modules

TEST_SOURCES = "/src/test/java/"
# The step for the modules that no other step has. It runs only the tests with this tag.
SLOW = "slow"


class Suite(NamedTuple):
    """The part of a suite that one step runs."""

    name: str
    step: str
    # The source files of its test classes; none if the suite is the whole step.
    tests: tuple[str, ...]
    modules: frozenset[str]
    paths: tuple[str, ...]

    def __str__(self):
        return f"{self.step}/{self.name}"


def git(root, *arguments):
    return subprocess.run(["git", "-C", root, *arguments], check=True, stdout=subprocess.PIPE, encoding="utf-8").stdout


def class_name(source):
    return source.partition(TEST_SOURCES)[2].removesuffix(".java").replace("/", ".")


def below(files, paths):
    """Returns the files that are one of the paths, or in one of them."""
    prefixes = tuple(path + "/" for path in paths)
    return {file for file in files if (file + "/").startswith(prefixes)}


class SuiteMap:
    """Reads the working tree, so changes and new files count before their commit."""

    def __init__(self, root):
        self.root = Path(root)
        listed = git(root, "ls-files", "-z", "--cached", "--others", "--exclude-standard").split("\0")
        self.files = sorted({file for file in listed if (self.root / file).is_file()})
        self.modules = Modules(root, self.files)
        self.module_of = {file: self.modules.of(file) for file in self.files}
        self.test_classes = fnmatch.filter(self.files, f"*{TEST_SOURCES}*Tests.java")
        self.ini = configparser.ConfigParser(interpolation=configparser.ExtendedInterpolation())
        self.ini.read_string(self.text(".ci/suites.ini"))
        self.step_of = {module: step for step in self.ini["steps"] for module in self.words("steps", step)}
        self.known = below(self.files, self.words("known", "paths"))
        self.names = [name for name in self.ini.sections() if name not in ("steps", "group", "known")]
        self.suites = [suite for name in self.names for suite in self._parts(name)]

    def words(self, section, key):
        return tuple(self.ini[section].get(key, "").split())

    def text(self, file):
        return (self.root / file).read_text(encoding="utf-8")

    def matching(self, pattern):
        return fnmatch.filter(self.test_classes, "*" + TEST_SOURCES + pattern)

    def inputs(self, suite):
        needed = self.modules.with_dependencies(suite.modules | below(self.modules, suite.paths))
        files = {file for file in self.files if self.module_of[file] in needed and not file.endswith(".md")} - self.known
        files |= below(self.files, suite.paths)
        files = {file for file in files if "/src/test/" not in file or self.module_of[file] in suite.modules}
        if suite.tests:
            files = files.difference(*map(self._unreferenced_tests, suite.modules))
        return files.union(suite.tests, below(self.files, [path for path in suite.paths if "/src/test/" in path]))

    def hash(self, suite):
        lines = [*suite.tests, *(f"{self._hash_of_file(file)} {file}" for file in sorted(self.inputs(suite)))]
        return hashlib.sha256("\0".join(lines).encode()).hexdigest()

    def _parts(self, name):
        paths = self.words(name, "paths")
        if modules := self.words(name, "modules"):
            return [Suite(name, name, (), frozenset(below(self.modules, modules)), paths)]
        by_step = {}
        for test in sorted({test for pattern in self.words(name, "tests") for test in self.matching(pattern)}):
            step = self.step_of.get(self.module_of[test], SLOW)
            source = self.text(test)
            if not re.search(r"^(public )?abstract class", source, re.M) and (step != SLOW or f'Tag("{SLOW}")' in source):
                by_step.setdefault(step, []).append(test)
        return [Suite(name, step, tuple(tests), frozenset(map(self.module_of.get, tests)), paths) for step, tests in by_step.items()]

    @functools.cache
    def _unreferenced_tests(self, module):
        """Returns the test classes that no other class names, and which therefore cannot change the result of another one."""
        sources = [file for file in self.files if file.startswith(module + TEST_SOURCES) and file.endswith(".java")]
        named = {name for file in sources for name in re.findall(r"\b[A-Z]\w*Tests\b", self.text(file)) if name != Path(file).stem}
        return {file for file in sources if file.endswith("Tests.java") and Path(file).stem not in named}

    @functools.cache
    def _hash_of_file(self, file):
        path = self.root / file
        return hashlib.sha256(path.read_bytes()).hexdigest() + ("x" if os.access(path, os.X_OK) else "")
