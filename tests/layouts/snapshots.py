# SPDX-License-Identifier: GPL-3.0-or-later
"""Save the files and units of simulated machines, and bring them back. That is much quicker than another deployment."""

from __future__ import annotations

import io
import os
import shlex
import stat
import subprocess
import tarfile
from pathlib import Path
from typing import NamedTuple

from layouts.pretend import Machines

# The simulation's own files, and the mount points of a machine.
SIMULATION = {"/run/layouts", "/usr/libexec/layouts", "/dev", "/proc", "/sys"}
KINDS = {stat.S_IFREG: tarfile.REGTYPE, stat.S_IFDIR: tarfile.DIRTYPE, stat.S_IFLNK: tarfile.SYMTYPE}
ARCHIVE = "run/layouts/snapshot.tar"


class File(NamedTuple):
    mode: int  # with the kind of file
    owner: int
    group: int
    content: bytes  # of a link: its target


class Snapshot(NamedTuple):
    """One machine. Whether a unit is enabled or masked is among its files."""

    files: dict[str, File]
    running: list[str]


def run_command(machines: Machines, address: str, command: str, check: bool = True) -> int:
    ssh = [machines.directory / "stand_in.py", "-o", "User=root", address, command]
    return subprocess.run(ssh, env=machines.make_environment(), stdin=subprocess.DEVNULL, check=check).returncode


def read_files(directory: Path | str, prefix: str = "") -> dict[str, File]:
    files = {}
    for entry in os.scandir(directory):
        if (path := f"{prefix}/{entry.name}") in SIMULATION:
            continue
        found, content = entry.stat(follow_symlinks=False), b""
        if stat.S_ISCHR(found.st_mode):  # how an overlay notes a deleted file
            continue
        if stat.S_ISLNK(found.st_mode):
            content = os.fsencode(os.readlink(entry))
        elif stat.S_ISREG(found.st_mode):
            content = Path(entry).read_bytes()
        files[path] = File(found.st_mode, found.st_uid, found.st_gid, content)
        if stat.S_ISDIR(found.st_mode):
            files |= read_files(entry.path, path)
    return files


def list_running(machines: Machines, name: str) -> list[str]:
    return sorted(os.listdir(machines.directory / name / "root/run/layouts/units"))


def take_snapshot(machines: Machines, name: str) -> Snapshot:
    """Of /usr, read only the overlay's upper layer. It has all changes, and copies of the directories above them."""
    directory = machines.directory / name
    programs = {path: file for path, file in read_files(directory / "usr", "/usr").items() if not os.path.isdir(path)}
    return Snapshot(read_files(directory / "root") | programs, list_running(machines, name))


def restore_files(machines: Machines, name: str, address: str, wanted: dict[str, File]) -> None:
    """The machine writes the files itself, because an overlay must not be changed from below."""
    present = take_snapshot(machines, name).files
    with tarfile.open(machines.directory / name / "root" / ARCHIVE, "w") as archive:
        for path, file in wanted.items():
            if present.get(path) == file:
                continue
            member = tarfile.TarInfo(path.lstrip("/"))
            member.type, member.mode = KINDS[stat.S_IFMT(file.mode)], stat.S_IMODE(file.mode)
            member.uid, member.gid = file.owner, file.group
            if member.issym():
                member.linkname = os.fsdecode(file.content)
            else:
                member.size = len(file.content)
            archive.addfile(member, io.BytesIO(file.content))
    extra = present.keys() - wanted.keys()
    run_command(machines, address, f"rm -rf {shlex.join(extra)} && tar -xpmf /{ARCHIVE} --numeric-owner -C /")


def restore_snapshot(machines: Machines, name: str, address: str, snapshot: Snapshot) -> None:
    """Each unit starts again, so it has read its settings."""
    run_command(machines, address, f"systemctl stop {shlex.join(list_running(machines, name))}")
    restore_files(machines, name, address, snapshot.files)
    run_command(machines, address, f"systemctl start {shlex.join(snapshot.running)} 2>/dev/null")
    restore_files(machines, name, address, snapshot.files)  # a daemon writes when it starts
