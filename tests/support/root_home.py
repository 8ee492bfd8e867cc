# SPDX-License-Identifier: GPL-3.0-or-later
"""Let modules that run on this computer write into root's home, without touching the real one."""

from __future__ import annotations

import re
import sys
from pathlib import Path


def make_python(directory: Path, home: Path) -> str:
    """Return a Python for which /etc/passwd gives root this home. It needs root."""
    passwd, python = directory / "passwd", directory / "python"
    accounts = Path("/etc/passwd").read_text()
    passwd.write_text(re.sub(r"(?m)^root:.*", f"root:x:0:0::{home}:/bin/sh", accounts))
    inside = f'mount --bind "{passwd}" /etc/passwd && exec "{sys.executable}" "$@"'
    python.write_text(f"#!/bin/sh\nexec unshare --mount sh -c '{inside}' sh \"$@\"\n")
    python.chmod(0o755)
    return str(python)
