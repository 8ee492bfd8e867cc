# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Let the processes of tasks share the memory of their parent."""

from __future__ import annotations

import gc


def freeze_objects() -> None:
    """Keep each task's garbage collector from scanning the existing objects, because scanning would copy their memory.

    Call it from a filter or a lookup in a play's `hosts`, which the parent of the tasks evaluates.
    """
    gc.freeze()
