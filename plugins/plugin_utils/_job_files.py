# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Job files on the controller, and the archive in which they go to a machine."""

from __future__ import annotations

import os
import re
import tarfile
from collections.abc import Iterator

from ansible_collections.aurora.cluster.plugins.module_utils._text_file import decode

ENDS = (".aurora", ".mesos")  # the second was in use before 2014
INCLUDE = re.compile(r"""\binclude\(\s*(['"])(.+?)\1\s*\)""")
MOST = 100 * 2**20  # bytes of one directory: somebody may have named his home by mistake


class NoJobFiles(ValueError):
    """There is nothing to read; the message says where."""


def below(directory: str) -> Iterator[str]:
    """Yield the files of a directory, also of those that links lead to. What is hidden, such as .git, is no job's."""
    seen = set()
    for place, directories, names in os.walk(directory, followlinks=True):
        real = os.path.realpath(place)
        directories[:] = sorted(name for name in directories if not name.startswith(".")) if real not in seen else []
        if real in seen:
            continue
        seen.add(real)
        yield from (os.path.join(place, name) for name in sorted(names) if not name.startswith("."))


def text_of(path: str) -> str:
    with open(path, "rb") as stream:
        data = stream.read()
    try:
        return decode(data)
    except ValueError:  # in an encoding that it declares, which includes are found in all the same
        return data.decode("latin-1")


def with_includes(path: str, known: set[str]) -> set[str]:
    """Return a file and those that it includes, as far as they are named in so many words."""
    path = os.path.normpath(path)
    if path in known or not os.path.isfile(path):
        return known
    known = known | {path}
    for _quote, name in INCLUDE.findall(text_of(path)):
        known = with_includes(os.path.join(os.path.dirname(path), name), known)
    return known


def collect(sources: list[str]) -> tuple[str, list[str], list[str]]:
    """Return (the directory that all are below, the job files, all files), as absolute paths. Raises NoJobFiles."""
    jobs: list[str] = []
    files: set[str] = set()
    for source in (os.path.abspath(os.path.expanduser(source)) for source in sources):
        if os.path.isdir(source):
            mine = [path for path in below(source) if os.path.isfile(path)]
            if sum(os.path.getsize(path) for path in mine) > MOST:
                raise NoJobFiles(
                    f"{source} is larger than {MOST // 2**20} MB. Specify a directory that contains only job files and their includes"
                )
            found = [path for path in mine if path.lower().endswith(ENDS)]
            if not found:
                raise NoJobFiles(f"{source} contains no .aurora files")
            files.update(mine)
        elif os.path.isfile(source):
            found = [source]
            files |= with_includes(source, set())
        else:
            raise NoJobFiles(f"{source} not found on the controller")
        jobs += [path for path in found if path not in jobs]
    if not jobs:
        raise NoJobFiles("no job files specified")
    return os.path.commonpath([os.path.dirname(path) for path in files]), jobs, sorted(files)


def pack(archive: str, top: str, files: list[str]) -> None:
    """Write files into an archive, which anybody on the other machine may unpack."""

    def plain(member: tarfile.TarInfo) -> tarfile.TarInfo:
        member.uid = member.gid = 0
        member.uname = member.gname = ""
        member.mode = 0o644
        return member

    with tarfile.open(archive, "w", dereference=True) as tar:
        for path in files:
            tar.add(path, os.path.relpath(path, top), recursive=False, filter=plain)
