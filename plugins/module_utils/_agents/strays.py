# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find and end the tasks that Aurora has started, but no longer knows because its state was replaced."""

from __future__ import annotations

from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._agents.maintenance import TIMEOUT, Mesos
from ansible_collections.aurora.cluster.plugins.module_utils._leader import Leader
from ansible_collections.aurora.cluster.plugins.module_utils._look.fetch import fetch_json
from ansible_collections.aurora.cluster.plugins.module_utils._look.framework import looks_like_aurora


def _list_frameworks(state: dict[str, Any], hostnames: list[str]) -> list[dict[str, Any]]:
    """Return the frameworks of this cluster's schedulers. Another framework may run on the same machine."""
    found = []
    for framework in state["frameworks"]:
        if framework.get("hostname") in hostnames and looks_like_aurora(framework):
            found.append(framework)
    return found


def list_strays(state: dict[str, Any], hostnames: list[str], wanted: list[dict[str, Any]]) -> list[str]:
    """Return the ids of Aurora's tasks in a master's state that are not among the wanted tasks."""
    known = {task["assignedTask"]["taskId"] for task in wanted}
    there = {task["id"] for framework in _list_frameworks(state, hostnames) for task in framework["tasks"]}
    return sorted(there - known)


def end_strays(leader: Leader, mesos: Mesos, state: dict[str, Any], hostnames: list[str], strays: list[str]) -> None:
    """Make Aurora kill the tasks that it does not know.

    A scheduler that started without state has registered as a second framework. Only Mesos can end the tasks of that one.
    """
    leader.call("triggerImplicitTaskReconciliation")
    connected = {one["name"] for one in state["frameworks"] if one["active"] and one.get("hostname") in hostnames}
    for framework in _list_frameworks(state, hostnames):
        tasks = {task["id"] for task in framework["tasks"]}
        if not framework["active"] and framework["name"] in connected and tasks and tasks <= set(strays):
            post = {"type": "TEARDOWN", "teardown": {"framework_id": {"value": framework["id"]}}}
            fetch_json(mesos.host, mesos.port, "/api/v1", TIMEOUT, post=post)
