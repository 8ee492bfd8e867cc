# SPDX-License-Identifier: GPL-3.0-or-later
"""Unpacks a tar or zip archive inside the sandbox. Debian 12's tarfile has no filters, and zipfile drops modes and links."""

from __future__ import annotations

import lzma
import os
import shutil
import stat
import tarfile
import time
import zipfile
import zlib
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import IO, Any

from .launch import ArchiveError

MOST_ENTRIES = 500_000
MOST_LEVELS = 100
LONGEST_LINK = 4096
DIRECTORY, FILE, LINK, HARD_LINK, OTHER = "directory", "file", "link", "hard link", "other"
TAR_KINDS = {tarfile.DIRTYPE: DIRECTORY, tarfile.SYMTYPE: LINK, tarfile.LNKTYPE: HARD_LINK}
UNREADABLE = (
    tarfile.TarError,
    zipfile.BadZipFile,
    zlib.error,
    lzma.LZMAError,
    EOFError,
    RuntimeError,
    ValueError,
    OverflowError,
)


@dataclass(frozen=True)
class Entry:
    name: str
    kind: str
    mode: int
    changed: float
    size: int
    link: str
    content: IO[bytes] | None


class StrictHeader(tarfile.TarInfo):
    """tarfile takes a damaged header for the end of the archive."""

    @classmethod
    # The parameter's own name would hide the module.
    # pylint: disable-next=arguments-renamed
    def fromtarfile(cls, archive: tarfile.TarFile) -> Any:
        try:
            return super().fromtarfile(archive)
        except (tarfile.InvalidHeaderError, tarfile.TruncatedHeaderError) as error:  # type: ignore[attr-defined]
            raise tarfile.ReadError(f"a header is damaged ({error})") from None


def list_tar(file: IO[bytes]) -> Iterator[Entry]:
    if not tarfile.is_tarfile(file):
        raise ArchiveError(
            "it is no zip or tar archive. A tar archive may be compressed with gzip, bzip2 or xz. "
            'To get the download as one file, add file="NAME" to Unpack'
        )
    with tarfile.open(fileobj=file, tarinfo=StrictHeader) as archive:
        while member := archive.next():
            archive.members.clear()  # type: ignore[attr-defined]  # this list would count as the task's memory
            kind = FILE if member.isreg() else TAR_KINDS.get(member.type, OTHER)
            content = archive.extractfile(member) if kind == FILE else None
            yield Entry(member.name, kind, member.mode, member.mtime, member.size, member.linkname, content)


def list_zip(file: IO[bytes]) -> Iterator[Entry]:
    with zipfile.ZipFile(file) as archive:
        for member in archive.infolist():
            name = member.filename
            if member.create_system == 0:  # Windows
                name = name.replace("\\", "/")
            elif not member.flag_bits & 0x800:  # zip on Linux and macOS writes UTF-8 without this flag
                name = os.fsdecode(name.encode("cp437"))
            mode = member.external_attr >> 16 or (0o755 if name.endswith("/") else 0o644)
            changed = time.mktime((*member.date_time, 0, 0, -1))
            with archive.open(member) as content:
                if name.endswith("/"):
                    yield Entry(name, DIRECTORY, mode, changed, 0, "", None)
                elif stat.S_ISLNK(mode):
                    yield Entry(name, LINK, mode, changed, 0, os.fsdecode(content.read(LONGEST_LINK)), None)
                else:
                    yield Entry(name, FILE, mode, changed, member.file_size, "", content)


def resolve_inside(path: Path, sandbox: Path, name: str) -> Path:
    real = path.resolve()
    if not real.is_relative_to(sandbox):
        raise ArchiveError(f"the path {name[:200]!r} leaves the sandbox")
    return real


def write_entry(entry: Entry, target: Path, sandbox: Path) -> None:
    if entry.name.count("/") > MOST_LEVELS:
        raise ArchiveError(f"the path {entry.name[:200]!r} has more than {MOST_LEVELS} levels")
    path = target / entry.name
    if entry.kind == DIRECTORY:
        resolve_inside(path, sandbox, entry.name).mkdir(entry.mode & 0o755 | 0o700, parents=True, exist_ok=True)
        return
    path = resolve_inside(path.parent, sandbox, entry.name) / path.name
    path.parent.mkdir(parents=True, exist_ok=True)
    if entry.kind == HARD_LINK:
        original = resolve_inside(target / entry.link, sandbox, entry.name)
        if original != path:  # tar writes a file that was named twice as a link to itself
            path.unlink(missing_ok=True)
            path.hardlink_to(original)
        return
    path.unlink(missing_ok=True)
    if entry.kind == LINK:
        path.symlink_to(entry.link)
    elif entry.content:
        with open(os.open(path, os.O_WRONLY | os.O_CREAT | os.O_EXCL, entry.mode & 0o755 | 0o600), "wb") as copy:
            shutil.copyfileobj(entry.content, copy)
        os.utime(path, (entry.changed, entry.changed))
    else:
        raise ArchiveError(f"{entry.name[:200]!r} is no file, directory or link")


def copy_file(file: IO[bytes], sandbox: Path, into: str, name: str, disk: float) -> None:
    """The copy is executable, because HTTP carries no mode."""
    size = file.seek(0, os.SEEK_END)
    if size > disk:  # a task with a larger disk may have downloaded it
        raise ArchiveError(f"the file is larger than the task's disk of {disk} bytes")
    file.seek(0)
    write_entry(Entry(name, FILE, 0o755, time.time(), size, "", file), sandbox / into, sandbox.resolve())


def extract_archive(file: IO[bytes], sandbox: Path, into: str, disk: float) -> None:
    sandbox = sandbox.resolve()
    target = resolve_inside(sandbox / into, sandbox, into)
    file.seek(0)
    list_entries = list_zip if file.read(4) == b"PK\x03\x04" else list_tar
    file.seek(0)
    size, count, links = 0, 0, []
    try:
        for count, entry in enumerate(list_entries(file), 1):
            size += entry.size
            if size > disk:
                raise ArchiveError(f"its files are larger than the task's disk of {disk} bytes")
            if count > MOST_ENTRIES:
                raise ArchiveError(f"it has more than {MOST_ENTRIES:,} entries")
            write_entry(entry, target, sandbox)
            if entry.kind == LINK:
                links.append(entry.name)
        for name in links:  # only now, because a later link can change where an earlier link leads
            if not (target / name).resolve().is_relative_to(sandbox):
                remedy = "Pack the file itself, as `tar --dereference` and `venv --copies` do"
                raise ArchiveError(f"the link {name[:200]!r} leaves the sandbox. {remedy}")
    except UNREADABLE as error:
        raise ArchiveError(f"the archive cannot be read: {str(error)[:200]}") from None
    if not count:
        raise ArchiveError("the archive is empty")
