# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A marked block in root's ~/.netrc, from which Aurora's client takes its login. The other lines of the file are the user's own."""

from __future__ import annotations

import contextlib
import hashlib
import os
import pwd
import re
import stat
from pathlib import Path

from ._durable import write_file

MODE = 0o600
BEGIN = b"# BEGIN aurora.cluster "


def _end_for_comment(text: bytes) -> bytes:
    """Return the text with one line break at its end. Python's netrc takes a comment after more white space for a syntax error."""
    if not (lines := text.rstrip()):
        return b""
    line_break = b"\r\n" if text.endswith(b"\r\n") else b"\n"
    ends_in_macro = re.search(rb"(?m)^[^#\n]*\bmacdef\s", re.split(rb"\n\r?\n", lines)[-1])
    return lines + line_break * (2 if ends_in_macro else 1)  # an empty line ends a macro


def _split(content: bytes, first: bytes, last: bytes) -> tuple[bytes, bytes, bytes]:
    """Return the text before the block with these marks, the block, and the text after it."""
    lines = content.splitlines(keepends=True)
    places = {line: number for number, line in enumerate(lines)}
    if first not in places or last not in places:
        return content, b"", b""
    start, end = sorted((places[first], places[last]))
    return b"".join(lines[:start]), b"".join(lines[start : end + 1]), b"".join(lines[end + 1 :])


def replace_block(content: bytes, block: bytes) -> bytes:
    """Return the content with the block in its former place, or else at the end. A block of nothing but its two marks is removed."""
    first, *logins, last = block.splitlines(keepends=True)
    before, _former, after = _split(content, first, last)
    return (_end_for_comment(before) + block if logins else before) + after


def locate_netrc() -> Path:
    """Return the file in root's own home. HOME may be that of the user who has run `sudo -E`."""
    return Path(pwd.getpwnam("root").pw_dir, ".netrc")


def _find_stray_netrc(first: bytes, last: bytes) -> Path | None:
    """Return the .netrc in another user's HOME, if it has the block. Releases up to 2.0.0 wrote it there."""
    path = Path("~/.netrc").expanduser()
    with contextlib.suppress(OSError):  # root may have no access to a home on the network
        if path.resolve() != locate_netrc().resolve() and path.is_file() and _split(path.read_bytes(), first, last)[1]:
            return path
    return None


def describe_block(block: str) -> dict[str, str]:
    """Return the arguments of compare_netrc, which have no password."""
    first, *logins, last = block.splitlines(keepends=True)
    return {"first": first, "last": last, "sha256": hashlib.sha256(block.encode() if logins else b"").hexdigest()}


def compare_netrc(first: str, last: str, sha256: str) -> dict[str, str]:
    """Return path -> difference of each file that write_netrc would change."""
    path, marks = locate_netrc(), (first.encode(), last.encode())
    found = {str(stray): "content"} if (stray := _find_stray_netrc(*marks)) else {}
    try:
        block = _split(path.read_bytes() if path.exists() else b"", *marks)[1]
        if hashlib.sha256(block).hexdigest() != sha256:
            found[str(path)] = "content" if block else "missing"
        elif block and stat.S_IMODE(path.stat().st_mode) != MODE:
            found[str(path)] = "mode"
    except OSError as error:
        found[str(path)] = f"cannot be read: {error.strerror}"
    return found


def _write_block(path: Path, block: bytes, check_mode: bool) -> list[str]:
    former = path.stat() if path.exists() else None
    old = path.read_bytes() if former else b""
    new = replace_block(old, block)
    if new == old and (not former or stat.S_IMODE(former.st_mode) == MODE):
        return []
    if not check_mode:
        path.parent.mkdir(0o700, parents=True, exist_ok=True)
        owner = (former.st_uid, former.st_gid) if former else (-1, -1)
        write_file(str(path), new.decode(errors="surrogateescape"), MODE, lambda made: os.chown(made, *owner))
    return [str(path)]


def write_netrc(block: bytes, check_mode: bool) -> list[str]:
    """Return the paths of the files that change. A link and a file's owner stay. Raises OSError."""
    written = _write_block(locate_netrc().resolve(), block, check_mode)
    first, *_logins, last = block.splitlines(keepends=True)
    if stray := _find_stray_netrc(first, last):
        written += _write_block(stray.resolve(), first + last, check_mode)
        if not stray.lstat().st_size:  # root may own it, and the user's programs would fail to read it
            stray.unlink()
    return written


def use_root_home() -> None:
    """Let Aurora's client find root's login, if sudo has kept its caller's HOME. A HOME that a task has chosen stays."""
    caller = os.environ.get("SUDO_USER")
    if caller and os.environ.get("HOME") == os.path.expanduser(f"~{caller}"):
        path = locate_netrc()
        with contextlib.suppress(OSError):  # only root can read the file
            if BEGIN in path.read_bytes():
                os.environ["HOME"] = str(path.parent)
