#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Print which tests have passed on the committed product. Fail with the list of what a release still needs."""

from __future__ import annotations

import posixpath
import re
import subprocess
import sys
from collections import defaultdict

from records import Record, digest_product, find_results, list_files, list_passed
from taking_over.releases import ROOT, ask_git, find_releases

REQUIRED = ("test-all", "long-ha", "long-machine", "long-roles", "takeover-1.0.0", "takeover-1.5.0-open")
# Any numbered rounds count, if they are as many as these, and one has the upstream scheduler.
ROUNDS = ("outages-4-upstream", "outages-0", "outages-1", "outages-2", "outages-3", "outages-5")
NUMBERED_ROUND = re.compile(r"outages-(\d+)(-upstream)?")
LIFE_WITH_UPGRADE = re.compile(r"life-\d+-debian13")
ARCHIVE, RELEASE = "AURORA=/path/to/archive.tar", "AURORA=0.25.0"
# For each directory of packages: the file with its revisions, and their pattern.
REVISIONS = {
    "embedded/aurora": ("embedded/aurora/aurora/__init__.py", r'^VERSION = "(.+)"'),
    "embedded/mesos": ("embedded/mesos/build.py", r'^ +"([\d.]+)": \("(\w+)"'),
}
BORROWED = {"embedded/aurora": ["embedded/mesos/webui/app/style.css"]}
LINK_MODE = "120000"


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
        sys.exit(f"release: found no revision in {source}. Adapt REVISIONS in tools/release_gate.py")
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
                f" Before the tests, raise the revision in {source}, and run tools/revisions.py"
            )
    return problems


def write_command(test: str) -> str:
    kind, _dash, subject = test.partition("-")
    if kind == "takeover":
        return f"tools/takeover.py {subject}"
    if kind == "life":
        return f"make long-lives LIVES={subject.partition('-')[0]}"
    if kind == "outages":
        return write_rounds_command([test])
    return f"make {test} {ARCHIVE}" if subject in ("aurora", "shop") else f"make {test}"


def write_rounds_command(rounds: list[str]) -> str:
    words = " ".join(sorted(NUMBERED_ROUND.sub(r"\1", test).removeprefix("outages-") for test in rounds))
    command = f"make long-outages ROUNDS='{words}'"
    return f"{command} {RELEASE}" if any(test.endswith("-upstream") for test in rounds) else command


def list_missing_rounds(passed: set[str]) -> list[str]:
    rounds = {test for test in passed if NUMBERED_ROUND.fullmatch(test)}
    upstream, *others = ROUNDS
    missing = [] if any(test.endswith("-upstream") for test in rounds) else [upstream]
    for test in others:
        if test not in rounds and len(rounds) + len(missing) < len(ROUNDS):
            missing.append(test)
    return missing


def check_tests(digest: str, last_version: str) -> list[str]:
    failed = {test: record for test, record in find_results(digest).items() if not record.passed}
    problems = [f"{test} failed at {record.time}: {write_command(test)}" for test, record in failed.items()]
    passed = list_passed(digest)
    for test in sorted({*REQUIRED, f"takeover-{last_version}"} - passed - failed.keys()):
        problems.append(f"{test} has not passed on this product: {write_command(test)}")
    if rounds := list_missing_rounds(passed):
        problems.append(
            f"{len(ROUNDS)} rounds of outages must pass, one with the upstream scheduler: {write_rounds_command(rounds)}"
        )
    if not any(map(LIFE_WITH_UPGRADE.fullmatch, passed)):
        problems.append(f"a life of a machine with the upgrade to Debian 13 must pass: {write_command('life-0')}")
    return problems


def describe_result(record: Record | None, digest: str) -> str:
    if record is None:
        return "No record"
    product = "this product" if record.digest == digest else f"another product, on {record.time[:10]}"
    return f"{'Passed' if record.passed else 'Failed'} on {product}"


def print_results(digest: str, versions: list[str]) -> None:
    parts = subprocess.check_output([ROOT / "tools/long_test.sh"], text=True).split()
    results = find_results(digest)
    tests = {*results, *REQUIRED, "matrix"}
    tests |= {f"long-{part}" for part in parts if part not in ("outages", "lives")}
    tests |= {f"takeover-{version}" for version in versions}
    groups = defaultdict(list)
    for test in sorted(tests):
        groups[describe_result(results.get(test), digest)].append(test)
    print(f"The product's digest is {digest}.")
    for result, names in sorted(groups.items(), reverse=True):
        print(f"{result}: {', '.join(names)}", flush=True)


def main() -> None:
    digest, releases = digest_product(), find_releases()
    last = max(releases, key=lambda version: [int(number) for number in version.split(".")])
    print_results(digest, list(releases))
    if problems := check_revisions(last, releases[last]) + check_tests(digest, last):
        sys.exit("\n- ".join(["release: this product is not ready:", *problems]))


if __name__ == "__main__":
    main()
