# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""How preflight warns of what a cluster can live with."""

from __future__ import annotations

import functools

from ansible import constants
from ansible.utils.display import Display


@functools.cache  # once, although a filter runs again for the message of a task that fails
def warn(line):
    """Show a warning at once. Display.warning() leaves it to the task's result, and those of skipped tasks are not always shown."""
    Display().display(f"[WARNING]: {line}", color=constants.COLOR_WARN, stderr=True)
