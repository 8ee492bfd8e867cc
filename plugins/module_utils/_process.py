# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Make a module independent of the umask and the PATH that sudo or a login shell has set."""

from __future__ import annotations

import contextlib
import os
from collections.abc import Iterator

SYSTEM_PATH = ("/usr/local/sbin", "/usr/local/bin", "/usr/sbin", "/usr/bin", "/sbin", "/bin")


@contextlib.contextmanager
def use_system_defaults() -> Iterator[None]:
    """Set Debian's default umask, and append root's default PATH. Code that writes a secret must set the file's mode when it creates the file."""
    umask, path = os.umask(0o022), os.environ.get("PATH", "")
    os.environ["PATH"] = os.pathsep.join(dict.fromkeys([*filter(None, path.split(os.pathsep)), *SYSTEM_PATH]))
    try:
        yield
    finally:
        os.umask(umask)
        os.environ["PATH"] = path
