#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Build the collection's archive, so that the same commit gives the same bytes on every machine. The README's links lead into the
repository that galaxy.yml names, for Galaxy shows this page alone.

build.py [DIRECTORY]   default: .cache
"""

from __future__ import annotations

import gzip
import hashlib
import io
import json
import re
import subprocess
import sys
import tarfile
import tempfile
from pathlib import Path

ROOT = Path(__file__).parents[1]


def output(*command: str) -> str:
    return subprocess.run(command, cwd=ROOT, check=True, stdout=subprocess.PIPE, text=True).stdout


def as_json(data: dict) -> bytes:
    return json.dumps(data, indent=1, sort_keys=True).encode()


def absolute(page: str, repository: str, commit: str) -> str:
    """Let relative links lead to the commit, in the form that GitHub and GitLab have."""
    if repository.startswith("https://example.org/"):  # no address yet
        return page

    def link(found: re.Match[str]) -> str:
        view = "raw" if found[1].endswith((".png", ".svg")) else "blob"
        return f"]({repository}/{view}/{commit}/{found[1]})"

    return re.sub(r"\]\((?![a-z]+:|#)([^)\s]+)\)", link, page)


def settled(files: dict[str, bytes], commit: str) -> dict[str, bytes]:
    """Finish the README, and sort the list of files, which ansible-galaxy writes in the order in which the disk gives them."""
    listed = json.loads(files["FILES.json"])
    listed["files"].sort(key=lambda file: file["name"])
    manifest = json.loads(files["MANIFEST.json"])
    about = manifest["collection_info"]
    readme = absolute(files["README.md"].decode(), about["repository"], commit).encode()
    files = {**files, "README.md": readme}
    next(file for file in listed["files"] if file["name"] == "README.md")["chksum_sha256"] = hashlib.sha256(
        readme
    ).hexdigest()
    manifest["file_manifest_file"]["chksum_sha256"] = hashlib.sha256(as_json(listed)).hexdigest()
    return {**files, "FILES.json": as_json(listed), "MANIFEST.json": as_json(manifest)}


def build(directory: Path) -> Path:
    """Build with ansible-galaxy, then give each file the time of the last commit and a place by its name."""
    # Nothing in a checkout without a commit.
    last = subprocess.run(
        ["git", "log", "-1", "--format=%H %ct"], cwd=ROOT, check=False, capture_output=True, text=True
    )
    commit, seconds = last.stdout.split() or ("HEAD", "0")
    with tempfile.TemporaryDirectory() as place:
        output("ansible-galaxy", "collection", "build", "--output-path", place)
        (built,) = Path(place).glob("*.tar.gz")
        # Unpacked first, because each step back in a compressed file reads it again from its start.
        with tarfile.open(fileobj=io.BytesIO(gzip.decompress(built.read_bytes()))) as archive:
            members = sorted(archive.getmembers(), key=lambda member: member.name)
            files = settled(
                {member.name: archive.extractfile(member).read() for member in members if member.isfile()}, commit
            )
    packed = io.BytesIO()
    with tarfile.open(fileobj=packed, mode="w", format=tarfile.GNU_FORMAT) as archive:
        for member in members:
            content = files.get(member.name, b"")
            member.size, member.mtime = len(content), int(seconds)
            archive.addfile(member, io.BytesIO(content))
    directory.mkdir(parents=True, exist_ok=True)
    path = directory / built.name
    path.write_bytes(gzip.compress(packed.getvalue(), mtime=0))
    return path


if __name__ == "__main__":
    archive = build(Path(sys.argv[1]) if len(sys.argv) > 1 else ROOT / ".cache")
    print(f"{hashlib.sha256(archive.read_bytes()).hexdigest()}  {archive}")
