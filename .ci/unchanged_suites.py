#!/usr/bin/env python3
"""Prints the suites of suites.ini whose paths are as in the last full run, and writes their tests to a file of excludes for Surefire.

usage: unchanged_suites.py REPOSITORY EXCLUDES
"""
import configparser
import subprocess
import sys
from pathlib import Path

LAST_FULL_RUN = ".ci/last-full-run"
# Surefire's default, which a file of excludes replaces.
NESTED_CLASSES = "**/*$*"


def suites(root):
    """Returns the patterns of the tests and the paths of each suite, by its name."""
    file = configparser.ConfigParser(interpolation=configparser.ExtendedInterpolation())
    file.read_string(Path(root, ".ci/suites.ini").read_text())
    return {name: (file[name]["tests"].split(), file[name]["paths"].split()) for name in file.sections() if name != "group"}


def git(root, *arguments):
    return subprocess.run(["git", "-C", root, *arguments], check=True, capture_output=True, encoding="utf-8").stdout


def unchanged(root):
    """Without a full run in this history, every suite counts as changed."""
    try:
        commit = Path(root, LAST_FULL_RUN).read_text().strip()
        git(root, "merge-base", "--is-ancestor", commit, "HEAD")
    except (FileNotFoundError, subprocess.CalledProcessError):
        return {}
    return {
        name: tests
        for name, (tests, paths) in suites(root).items()
        if not git(root, "diff", "--name-only", commit, "--", *paths)
        and not git(root, "ls-files", "--others", "--exclude-standard", "--", *paths)
    }


def excludes(patterns):
    return [NESTED_CLASSES] + [f"%regex[{pattern.replace('*', '.*')}]" for pattern in patterns]


if __name__ == "__main__":
    found = unchanged(sys.argv[1])
    Path(sys.argv[2]).write_text("\n".join(excludes(pattern for tests in found.values() for pattern in tests)) + "\n")
    print(*found)
