# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Name and version of a .deb file, from its own control fields (deb(5), deb-control(5)).

A file's name need not tell them, and leaves the epoch of a version out. The controller may be no Debian, so dpkg-deb is asked only
where Python cannot unpack.
"""

from __future__ import annotations

import functools
import io
import re
import shutil
import subprocess
import tarfile
from typing import NamedTuple

MAGIC = b"!<arch>\n"
HEADER = 60


class Package(NamedTuple):
    name: str
    version: str


class BadPackage(Exception):
    """The file is no Debian package; the message says why."""


def members(stream):
    """Yield name and size of each member of an ar archive; the stream then stands where its content begins."""
    while header := stream.read(HEADER):
        try:
            name, size = header[:16].decode("ascii").rstrip(" /"), int(header[48:58])
        except ValueError:
            raise BadPackage("invalid ar member header") from None
        start = stream.tell()
        yield name, size
        stream.seek(start + size + size % 2)


def control_text(path):
    """Return the text of the control file in a package, or None where its compression is unknown here."""
    with open(path, "rb") as stream:
        if stream.read(len(MAGIC)) != MAGIC:
            raise BadPackage("not an ar archive")
        for name, size in members(stream):
            if name.startswith("control.tar"):
                if name.endswith(".zst"):
                    return control_by_dpkg(path)
                try:
                    with tarfile.open(fileobj=io.BytesIO(stream.read(size))) as archive:
                        found = [entry for entry in archive if entry.name in ("control", "./control")]
                        return archive.extractfile(found[0]).read().decode(errors="replace") if found else ""
                except (tarfile.TarError, EOFError, OSError) as error:
                    raise BadPackage(f"cannot read {name}: {error}") from None
    raise BadPackage("control.tar is missing")


def control_by_dpkg(path):
    if not shutil.which("dpkg-deb"):
        return None
    result = subprocess.run(["dpkg-deb", "--field", path], check=False, capture_output=True, text=True)
    if result.returncode:
        raise BadPackage(result.stderr.strip() or "dpkg-deb cannot read the file")
    return result.stdout


@functools.cache
def package_of(path: str) -> Package | None:
    """Return what a .deb file holds, None where this computer cannot unpack it, or raise BadPackage."""
    text = control_text(path)
    if text is None:
        return None
    fields = dict(re.findall(r"^(Package|Version): *(\S+)", text, re.MULTILINE))
    if len(fields) != 2:
        raise BadPackage("the control file lacks a Package or Version field")
    return Package(fields["Package"], fields["Version"])
