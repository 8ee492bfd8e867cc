# SPDX-License-Identifier: GPL-3.0-or-later
"""The word Unpack of job files: a process that brings code into the sandbox."""

import os
import shlex
from collections.abc import Callable
from pathlib import PurePosixPath
from typing import Any

from ...common.archive_command import Archive
from . import schema
from ._packing import Packed, PackingError, pack_files, select_files
from .packed_text import write_command


class UnpackError(Exception):
    """A call of Unpack cannot be used. The message says why."""


def pack_directory(path: str) -> Packed:
    """The playbook jobs replaces this function, because its directories are on the controller."""
    return pack_files(select_files(path))


def make_word(reading: list[str], tell: Callable[[str], None]) -> Callable[..., Any]:
    """Return Unpack. The last item of `reading` is the job file that calls it."""

    def unpack(source: str, *, sha256: str = "", login: str = "", into: str = ".", name: str = "unpack") -> Any:
        source, target = os.fspath(source), PurePosixPath(into)
        if target.is_absolute() or ".." in target.parts:
            raise UnpackError(f"into={into!r} must be a relative path inside the sandbox")
        if not source:
            raise UnpackError('the name of the directory is empty. For the directory of the job file, write "."')
        if "://" in source or (sha256 and source.startswith("{{")):  # it is checked when its values are bound
            archive = Archive(source, str(sha256), str(login or ""), str(target))
            return schema.Process(name=name, cmdline=archive.write_command())
        if sha256 or login:
            raise UnpackError("sha256 and login are only for an archive at a URL")
        try:
            packed = pack_directory(os.path.join(os.getcwd(), os.path.dirname(reading[-1]), source))
        except PackingError as error:
            raise UnpackError(str(error)) from None
        if packed.left_out:
            tell(f"WARNING: Unpack({source!r}) leaves out {', '.join(packed.left_out)}")
        place = shlex.quote(f"./{target}")
        enter = f"mkdir -p {place} && cd {place} && " if target.parts else ""
        return schema.Process(name=name, cmdline=enter + write_command(packed.archive))

    unpack.__qualname__ = "Unpack"  # for Python's message about a wrong argument
    return unpack
