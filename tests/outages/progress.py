# SPDX-License-Identifier: GPL-3.0-or-later
"""Which rounds have passed, so that an interrupted run can go on. A round counts only for the files that it ran with."""

from __future__ import annotations

import hashlib
import os
import subprocess
from dataclasses import dataclass
from pathlib import Path


def describe_tree(root: Path) -> str:
    """Return a digest of all files that git does not ignore, committed or not."""
    without_records = ":!tests/passed"  # other long tests may pass meanwhile
    command = ["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard", without_records]
    listed = subprocess.check_output(command, cwd=root)
    digest = hashlib.sha256()
    for name in sorted(listed.split(b"\0")):
        if (file := root / os.fsdecode(name)).is_file():
            digest.update(name + hashlib.sha256(file.read_bytes()).digest())
    return digest.hexdigest()


@dataclass(frozen=True)
class Progress:
    file: Path  # one line for each round: the tree, and the round's name
    tree: str

    def list_passed(self) -> set[str]:
        lines = self.file.read_text().splitlines() if self.file.exists() else []
        return {line.partition(" ")[2] for line in lines if line.startswith(f"{self.tree} ")}

    def add(self, name: str) -> None:
        with self.file.open("a") as stream:
            stream.write(f"{self.tree} {name}\n")
