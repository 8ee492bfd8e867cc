# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The note on a machine whose update has begun and not finished. Notes of every release must open."""

from __future__ import annotations

import contextlib
import json
import os
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._durable import sync_directory, write_file
from ansible_collections.aurora.cluster.plugins.module_utils._listening import read

PATH = "/var/lib/aurora-cluster/update.json"
# release: the next Debian. installed: the boot in which it was installed. drained: whether the playbook has drained the agent.
# waiting: the tasks that did not run before that drain, or None. services: the services outside the cluster that ran before the update.
NEW = {"release": "", "installed": "", "drained": False, "waiting": None, "services": []}
# 0.4.0 did not note a drain, and returned every agent to service.
FORMER = {**NEW, "drained": True}


def read_note() -> dict[str, Any]:
    """Return the note, or an empty dictionary if there is no note."""
    if not os.path.exists(PATH):
        return {}
    try:
        return {**FORMER, **json.loads(read(PATH))}
    except ValueError:  # 0.4.0 was interrupted while it wrote the file
        return {**FORMER}


def write_note(**changes: Any) -> None:
    """Change values of the note, or create it."""
    os.makedirs(os.path.dirname(PATH), mode=0o755, exist_ok=True)
    write_file(PATH, json.dumps({**NEW, **read_note(), **changes}), 0o644)


def remove_note() -> None:
    with contextlib.suppress(FileNotFoundError):
        os.remove(PATH)
    sync_directory(os.path.dirname(PATH))
