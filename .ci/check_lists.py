#!/usr/bin/env python3
"""Fails if a list in tests/surface/lists lacks a line that it has had in any commit.

The tests compare the lists with the code, so they pass if a flag and its line are deleted together.
usage: check_lists.py REPOSITORY
"""
import sys
from pathlib import Path

from suite_map import git

FOLDER = "tests/surface/lists"
# Exceptions, which may be withdrawn.
CHANGED = "changed.txt"


def faults(root):
    if git(root, "rev-parse", "--is-shallow-repository").strip() == "true":
        return ["The history is incomplete (expected: git fetch --unshallow)."]
    versions = {}
    for line in git(root, "log", "--full-history", "-m", "--format=", "--raw", "--no-abbrev", "--no-renames", "--", FOLDER).splitlines():
        if line.startswith(":"):
            details, path = line.split("\t")
            blob = details.split()[3]
            if blob.strip("0") and Path(path).name != CHANGED:
                versions.setdefault(path, set()).add(blob)
    if not versions:
        return [f"No commit has a list in {FOLDER}."]
    found = []
    for path, blobs in sorted(versions.items()):
        file = Path(root, path)
        current = set(file.read_text(encoding="utf-8").splitlines()) if file.exists() else set()
        ever = {line for blob in blobs for line in git(root, "cat-file", "blob", blob).splitlines()}
        found += [f"{path} only grows: restore the line '{line}', and what it describes." for line in sorted(ever - current)]
    return found


if __name__ == "__main__":
    sys.exit("\n".join(faults(sys.argv[1])) or 0)
