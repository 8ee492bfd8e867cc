# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The note of the services that an unfinished rolling operation has moved. Without it, the next run would take their failure for an older one."""

from __future__ import annotations

import json
import os
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._durable import write_file
from ansible_collections.aurora.cluster.plugins.module_utils._listening import read

PATH = "/etc/aurora-cluster/unfinished-drains"  # on the first machine of a batch; roles/mesos_slave names it too


def read_batches() -> list[dict[str, Any]]:
    """Return the `agents` and the `tasks` of each noted batch."""
    try:
        return list(json.loads(read(PATH) or "[]"))
    except ValueError as error:
        raise ValueError(f"{PATH} is damaged ({error}). Check that the services run, and delete the file.") from None


def add_batch(agents: list[str], tasks: list[dict[str, Any]]) -> None:
    os.makedirs(os.path.dirname(PATH), mode=0o755, exist_ok=True)
    write_file(PATH, json.dumps([*read_batches(), {"agents": agents, "tasks": tasks}]), 0o600)
