# SPDX-License-Identifier: GPL-3.0-or-later
"""The C library's calls for mounts, which Python 3.11 lacks."""

from __future__ import annotations

import ctypes
import os
from typing import Any

NEW_NAMESPACE = 0x20000  # CLONE_NEWNS
RDONLY, NOSUID, NODEV, NOEXEC, BIND, REC, SLAVE = 1, 2, 4, 8, 0x1000, 0x4000, 1 << 19  # MS_…
LIBC = ctypes.CDLL(None, use_errno=True)


def call(what: str, name: str, *arguments: Any) -> int:
    """Call the C library. Raises OSError, which says what was to be done."""
    wide = (ctypes.c_long(item) if isinstance(item, int) else item for item in arguments)
    found: int = getattr(LIBC, name)(*wide)
    if found < 0:
        raise OSError(ctypes.get_errno(), f"{what}: {os.strerror(ctypes.get_errno())}")
    return found


def enter_namespace() -> None:
    """Give this thread its own mounts. The machine's mounts and unmounts reach them, and nothing goes the other way."""
    call("cannot create a mount namespace", "unshare", NEW_NAMESPACE)
    call("cannot create a mount namespace", "mount", b"none", b"/", None, REC | SLAVE, None)
