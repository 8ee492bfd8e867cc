# SPDX-License-Identifier: GPL-3.0-or-later
"""Install the collection of a commit, with its packages, as a user does."""

from __future__ import annotations

import fcntl
import shutil
import subprocess
import tempfile
from dataclasses import dataclass
from pathlib import Path

from scenario import PLAIN, ROOT
from taking_over.releases import ask_git, find_commit


@dataclass(frozen=True)
class Release:
    collections: Path
    packages: Path


def call(*command: str | Path, directory: str | Path, **variables: str) -> None:
    environment = {**PLAIN, **variables}
    subprocess.run(
        command, cwd=directory, env=environment, check=True, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL
    )


def install_release(name: str) -> Release:
    """name: a version, a commit, or `last`. The installation stays for later runs."""
    commit = ask_git("rev-parse", "--short=8", find_commit(name))
    place = ROOT / ".cache/lives/releases" / commit
    release = Release(place / "collections", place / "packages")
    release.packages.mkdir(parents=True, exist_ok=True)
    with (place / "lock").open("w") as lock, tempfile.TemporaryDirectory(prefix="life-") as scratch:
        fcntl.flock(lock, fcntl.LOCK_EX)  # lives can run side by side
        if (place / "complete").exists():
            return release
        call("git", "archive", f"--output={scratch}/tree.tar", "--prefix=tree/", commit, directory=ROOT)
        call("tar", "--extract", "--file=tree.tar", directory=scratch)
        call("ansible-galaxy", "collection", "build", "tree", directory=scratch)
        [archive] = Path(scratch).glob("*.tar.gz")
        target = {"ANSIBLE_COLLECTIONS_PATH": str(release.collections)}
        call("ansible-galaxy", "collection", "install", "--force", archive, directory=scratch, **target)
        if not ask_git("diff", "--name-only", commit, "--", "embedded/mesos", ":!*.md"):
            for package in ROOT.glob(".cache/packages/mesos*.deb"):  # or build.py compiles Mesos again
                shutil.copy2(package, release.packages)
        for build in sorted(release.collections.glob("*/aurora/cluster/embedded/*/build.py")):
            call("python3", "-B", build, release.packages, directory=scratch)
        (place / "complete").touch()
    return release
