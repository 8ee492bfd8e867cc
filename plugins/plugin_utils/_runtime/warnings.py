# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""How preflight warns of what a cluster can live with."""

from __future__ import annotations

import functools
import hashlib
import os

from ansible import constants
from ansible.utils.display import Display


@functools.cache  # once, although a filter runs again for the message of a task that fails
def warn(line):
    """Show a warning at once. Display.warning() leaves it to the task's result, and those of skipped tasks are not always shown."""
    Display().display(f"[WARNING]: {line}", color=constants.COLOR_WARN, stderr=True)


def is_first_time(event: str) -> bool:
    """Return true once in a run, although each task has its own process."""
    try:
        os.mkdir(os.path.join(constants.DEFAULT_LOCAL_TMP, hashlib.sha256(os.fsencode(event)).hexdigest()))
    except OSError as error:
        return not isinstance(error, FileExistsError)
    return True
