#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Record in tests/records.txt which test has passed or failed on which product. tools/release_gate.py reads the records.

records.py                   print the digest of the committed product
records.py TEST COMMAND...   run the command, and record its result as that of TEST
"""

from __future__ import annotations

import hashlib
import os
import re
import signal
import subprocess
import sys
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime, timezone

from taking_over.releases import ROOT, ask_git

RECORDS = "tests/records.txt"
PRODUCT = ("plugins", "roles", "playbooks", "embedded", "meta", "examples", "inventory", "site.yml", "ansible.cfg")
PAGE_OR_TEST = re.compile(r"\.md$|^(embedded|roles)/[^/]+/tests/")
LINE = re.compile(r"(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ) +([0-9a-f]{16}) +(passed|failed) +(\S+)")


@dataclass(frozen=True)
class Record:
    time: str
    digest: str
    passed: bool
    test: str


def list_files(commit: str, paths: Iterable[str]) -> dict[str, str]:
    """Return git's mode and hash of each file below the paths, without pages and tests."""
    files = {}
    for entry in ask_git("ls-tree", "-r", "-z", commit, "--", *paths).split("\0")[:-1]:
        content, _tab, name = entry.partition("\t")
        if not PAGE_OR_TEST.search(name):
            files[name] = content
    return files


def digest_product(commit: str = "HEAD") -> str:
    lines = [f"{content} {name}" for name, content in list_files(commit, PRODUCT).items()]
    lines += [line for line in ask_git("show", f"{commit}:galaxy.yml").splitlines() if not line.startswith("version:")]
    return hashlib.sha256("\n".join(lines).encode()).hexdigest()[:16]


def digest_checkout() -> str:
    """Return the digest of the product that a test would run now. Uncommitted code or tests have none."""
    if not (ROOT / ".git").exists():
        return ""
    without_pages = (".", f":!{RECORDS}", ":!*.md", ":!docs", ":!changelogs")
    return "" if ask_git("status", "--porcelain", "--untracked-files=all", "--", *without_pages) else digest_product()


def read_records() -> list[Record]:
    """Return the records from the oldest to the newest. A merge leaves the lines in any order."""
    records = []
    for number, line in enumerate((ROOT / RECORDS).read_text("utf-8-sig", "replace").splitlines(), 1):
        if found := LINE.fullmatch(line.strip()):
            records.append(Record(time=found[1], digest=found[2], passed=found[3] == "passed", test=found[4]))
        elif line.strip() and not line.startswith("#"):
            sys.exit(f"{RECORDS}:{number}: expected TIME DIGEST passed|failed TEST. Restore the line from git")
    return sorted(records, key=lambda record: record.time)


def find_results(digest: str) -> dict[str, Record]:
    """Return each test's last record on this product, or else its last record on any product."""
    records = read_records()
    on_any = {record.test: record for record in records}
    return on_any | {record.test: record for record in records if record.digest == digest}


def list_passed(digest: str) -> set[str]:
    return {test for test, record in find_results(digest).items() if record.passed and record.digest == digest}


def add_record(test: str, digest: str, passed: bool) -> None:
    """Only append, so that runs side by side need no lock, and git can merge the records of several clones."""
    result = "passed" if passed else "failed"
    with (ROOT / RECORDS).open("a", encoding="utf-8") as stream:
        stream.write(f"{datetime.now(timezone.utc):%Y-%m-%dT%H:%M:%SZ} {digest} {result} {test}\n")
    print(f"{test}: recorded as {result} in {RECORDS}", flush=True)


def record_run(test: str, digest_at_start: str, passed: bool) -> None:
    """Record a test that has run in this checkout."""
    if digest_at_start and digest_at_start == digest_checkout():
        add_record(test, digest_at_start, passed)
    else:
        print(f"{test}: not recorded, because files are uncommitted, or have changed during the run", flush=True)


def run_command(command: list[str]) -> int:
    """Return the command's exit code. An interrupted command has no result, so this program then ends too."""
    received = []
    run: subprocess.Popen[bytes] | None = None

    def note_signal(number: int, _frame: object) -> None:
        received.append(number)
        if run and number == signal.SIGTERM:  # the terminal sends Ctrl-C to the command itself
            run.terminate()

    signal.signal(signal.SIGINT, note_signal)
    signal.signal(signal.SIGTERM, note_signal)
    run = subprocess.Popen(command)
    status = run.wait()  # also after a signal, because the command may still remove its machines
    if received:
        sys.exit(128 + received[0])
    return status


def run_test(test: str, command: list[str]) -> int:
    digest = digest_checkout()
    if not digest or os.environ.get("PYTEST_ADDOPTS"):
        reason = "PYTEST_ADDOPTS may leave tests out" if digest else "there are uncommitted changes"
        print(f"{test}: this run will not be recorded, because {reason}", flush=True)
        return run_command(command)
    status = run_command(command)
    record_run(test, digest, passed=status == 0)
    return status


def main() -> None:
    if len(sys.argv) == 1:
        print(digest_product())
    elif len(sys.argv) == 2:
        sys.exit(__doc__)
    else:
        sys.exit(run_test(sys.argv[1], sys.argv[2:]))


if __name__ == "__main__":
    main()
