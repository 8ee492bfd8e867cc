# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Who runs this program. Aurora's clients have a link to this file."""

from __future__ import annotations

import getpass
import os


def find_user_name() -> str:
    """Return the uid if it has no name, as in many containers."""
    try:
        return getpass.getuser()
    except (KeyError, OSError):  # the second since Python 3.13
        return str(os.getuid())
