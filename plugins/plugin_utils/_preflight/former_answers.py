# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What a playbook of 0.1.0 asked the machines, in the form in which aurora.cluster.machine_info answers today."""

from __future__ import annotations

import base64
from collections.abc import Mapping
from typing import Any

from ansible.errors import AnsibleError
from ansible_collections.aurora.cluster.plugins.module_utils._machine import writable_controllers
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.machines import (
    check_answer,
    check_cgroups,
    check_system,
    check_taken_ports,
)


def check(
    seen: str,
    asked: Mapping[str, Any],
    host: str,
    hosts: Mapping,
    groups: Mapping,
    defaults: Mapping,
    problems: Any,
    warnings: Any,
) -> None:
    """`asked` has the machine's variables, among them what the tasks registered. `seen` says which of the two looks it was."""
    if seen not in ("answers", "details"):
        raise AnsibleError(f"machine_problems: seen must be answers or details, got {seen!r}")
    if seen == "answers":
        answer = asked["__preflight_answer"]
        if answer.get("unreachable") or answer.get("rc", 0) != 0:
            reason = next((str(answer[key]) for key in ("stderr", "stdout", "msg") if answer.get(key)), "no output")
            problem = {"kind": "unreachable" if answer.get("unreachable") else "python", "reason": reason}
            check_answer(hosts[host], problem, host, problems)
        return
    facts = asked["ansible_facts"]
    machine = {
        "system": {
            "id": facts["distribution"].lower(),
            "version": str(
                facts["distribution_version" if facts["distribution"] == "Ubuntu" else "distribution_major_version"]
            ),
            "name": f"{facts['distribution']} {facts['distribution_version']}",
        },
        "service_manager": facts["service_mgr"],
        "architecture": facts["architecture"],
        "user": {"id": facts["effective_user_id"], "name": facts["user_id"]},
        "python": {"version": facts["python_version"]},
    }
    check_system(hosts[host], machine, host, problems, warnings)
    if facts["effective_user_id"] == 0:  # nobody else sees who listens
        listening = asked["__preflight_ports"]["listening"]
        check_taken_ports(host, hosts, groups, defaults, listening, problems)
    if "content" in asked["__preflight_mounts"]:  # read where an agent is to have cgroups
        mounts = base64.b64decode(asked["__preflight_mounts"]["content"]).decode()
        check_cgroups(hosts[host], {**machine, "cgroup_controllers": writable_controllers(mounts)}, host, problems)
