# SPDX-License-Identifier: GPL-3.0-or-later
"""The word Unpack of job files: a process that brings code into the sandbox."""

import os
import shlex
from collections.abc import Callable, Iterable
from pathlib import PurePosixPath
from typing import Any

from ...common.archive_command import Archive
from . import schema
from ._packing import Packed, PackingError, list_missing, pack_files, select_files
from .packed_text import write_command


class UnpackError(Exception):
    """A call of Unpack cannot be used. The message says why."""


def pack_directory(path: str, hidden: list[str]) -> Packed:
    """The playbook jobs replaces this function, because its directories are on the controller."""
    return pack_files(select_files(path, hidden=hidden))


def read_hidden(given: object) -> list[str]:
    items = given if isinstance(given, Iterable) and not isinstance(given, str) else [given]
    names = [str(item).strip() for item in items if item]
    for name in names:
        if not PurePosixPath(name).name.startswith("."):
            raise UnpackError(f'hidden takes names that begin with a dot, as in hidden=[".well-known"], but got {name}')
    return names


def make_word(reading: list[str], tell: Callable[[str], None]) -> Callable[..., Any]:
    """Return Unpack. The last item of `reading` is the job file that calls it."""

    def unpack(
        source: str,
        *,
        sha256: str = "",
        login: str = "",
        file: str = "",
        hidden: Iterable[str] = (),
        into: str = ".",
        name: str = "unpack",
    ) -> Any:
        source, target = os.fspath(source), PurePosixPath(into)
        if target.is_absolute() or ".." in target.parts:
            raise UnpackError(f"into={into!r} must be a relative path inside the sandbox")
        if not source:
            raise UnpackError('the name of the directory is empty. For the directory of the job file, write "."')
        if "://" in source or (sha256 and source.startswith("{{")):  # it is checked when its values are bound
            if hidden:
                raise UnpackError("hidden is only for a directory. An archive at a URL arrives with all its files")
            if file and not isinstance(file, (str, os.PathLike)):
                raise UnpackError('file must be the name that the download gets, as in file="app.jar"')
            if source.partition("?")[0].strip().lower().endswith(".jar") and not (file or target.parts):
                tell(f'WARNING: Unpack in process {name} takes a jar apart. For `java -jar`, add file="app.jar"')
            archive = Archive(source, str(sha256), str(login or ""), str(target), str(file or ""))
            return schema.Process(name=name, cmdline=archive.write_command())
        if sha256 or login or file:
            raise UnpackError("sha256, login and file are only for an archive or a file at a URL")
        names = read_hidden(hidden)
        try:
            packed = pack_directory(os.path.join(os.getcwd(), os.path.dirname(reading[-1]), source), names)
        except PackingError as error:
            raise UnpackError(str(error)) from None
        for warning in packed.list_warnings(source):
            tell(f"WARNING: {warning}")
        if names and packed.archive and (missing := list_missing(packed.archive, names)):
            raise UnpackError(
                f"hidden names {', '.join(map(repr, missing))}, but {source!r} has no such file that can be packed. "
                "Correct or remove the name. Secrets, .git and files that git ignores are never packed"
            )
        place = shlex.quote(f"./{target}")
        enter = f"mkdir -p {place} && cd {place} && " if target.parts else ""
        return schema.Process(name=name, cmdline=enter + write_command(packed.archive))

    unpack.__qualname__ = "Unpack"  # for Python's message about a wrong argument
    return unpack
