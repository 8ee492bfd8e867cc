# SPDX-License-Identifier: GPL-3.0-or-later
"""Debian packages for tests: no programs in them, but control fields as real ones have them."""

from __future__ import annotations

import io
import tarfile
from pathlib import Path


def member(name: str, content: bytes) -> bytes:
    header = f"{name:<16}{0:<12}{0:<6}{0:<6}{100644:<8}{len(content):<10}`\n".encode()
    return header + content + b"\n" * (len(content) % 2)


def control_tar(name: str, version: str, compression: str) -> bytes:
    text = f"Package: {name}\nVersion: {version}\nArchitecture: all\nMaintainer: a test\nDescription: x\n Package: no\n"
    packed = io.BytesIO()
    with tarfile.open(fileobj=packed, mode=f"w:{compression}") as archive:
        entry = tarfile.TarInfo("./control")
        entry.size = len(text)
        archive.addfile(entry, io.BytesIO(text.encode()))
    return packed.getvalue()


def make_deb(path: Path, name: str, version: str, compression: str = "xz") -> Path:
    """Write a package; dpkg-deb can read it."""
    suffix = f".{compression}" if compression else ""
    path.write_bytes(
        b"!<arch>\n"
        + member("debian-binary", b"2.0\n")
        + member(f"control.tar{suffix}", control_tar(name, version, compression))
        + member("data.tar", b"")
    )
    return path
