#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fail if an embedded package has changed since the last release, but its revision has not."""

from __future__ import annotations

import posixpath
import re
import sys
from collections.abc import Iterable

from taking_over.releases import ask_git, find_last_release

PAGE_OR_TEST = re.compile(r"\.md$|^embedded/[^/]+/tests/")
# For each directory of packages: the file with its revisions, and their pattern.
REVISIONS = {
    "embedded/aurora": ("embedded/aurora/aurora/__init__.py", r'^VERSION = "(.+)"'),
    "embedded/mesos": ("embedded/mesos/build.py", r'^ +"([\d.]+)": \("(\w+)"'),
}
BORROWED = {"embedded/aurora": ["embedded/mesos/webui/app/style.css"]}
LINK_MODE = "120000"


def list_files(commit: str, paths: Iterable[str]) -> dict[str, str]:
    """Return git's mode and hash of each file below the paths, without pages and tests."""
    files = {}
    for entry in ask_git("ls-tree", "-r", "-z", commit, "--", *paths).split("\0")[:-1]:
        content, _tab, name = entry.partition("\t")
        if not PAGE_OR_TEST.search(name):
            files[name] = content
    return files


def list_sources(commit: str, directory: str) -> dict[str, str]:
    """Return the files of a directory's packages, with the targets of their links."""
    files = list_files(commit, [directory])
    paths = [directory, *BORROWED.get(directory, [])]
    for name, content in files.items():
        if content.startswith(LINK_MODE):
            target = ask_git("show", f"{commit}:{name}")
            paths.append(posixpath.normpath(posixpath.join(posixpath.dirname(name), target)))
    return list_files(commit, paths)


def read_revisions(commit: str, directory: str) -> set[object]:
    source, pattern = REVISIONS[directory]
    revisions = re.findall(pattern, ask_git("show", f"{commit}:{source}"), re.MULTILINE)
    if not revisions:
        sys.exit(f"release: found no revision in {source}. Adapt REVISIONS in tools/check_revisions.py")
    return set(revisions)


def check_revisions(version: str, commit: str) -> list[str]:
    """Machines keep an installed package if the new package has the same revision."""
    problems = []
    for directory, (source, _pattern) in REVISIONS.items():
        changed = list_sources(commit, directory).items() ^ list_sources("HEAD", directory).items()
        if changed and read_revisions(commit, directory) & read_revisions("HEAD", directory):
            name, _content = min(changed)
            problems.append(
                f"{name} has changed since {version}, but its package has the same revision."
                f" Raise the revision in {source}, and run tools/revisions.py"
            )
    return problems


def main() -> None:
    if problems := check_revisions(*find_last_release()):
        sys.exit("\n- ".join(["release: this product is not ready:", *problems]))


if __name__ == "__main__":
    main()
