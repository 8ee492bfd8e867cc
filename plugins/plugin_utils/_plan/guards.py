# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Choose the schedulers whose guard must compile before the first change (playbooks/plays/check_guard.yml)."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._look.scheduler_program import EMBEDDED
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.looks import find_look
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.difference import programs
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.hosts_files import raw
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.rows import REPAIR

SCHEDULER = "aurora_scheduler"
JAVA = re.compile("^java|jdk|jre|temurin|zulu|corretto")
RESTARTING = "__aurora_cluster_restarting_schedulers"  # a fact of the action cluster_plan


def awaits_programs(seen: Mapping[str, Any]) -> bool:
    """Return whether the run has yet to install the scheduler's release or its Java."""
    wanted = seen["wanted"].get("programs", [])
    release = [program for program in wanted[:1] if "version" in program or "directory" in program]
    javas = [program for program in wanted if JAVA.search(program.get("name", ""))]
    return bool(seen.get("missing_programs")) or any(programs({**seen, "wanted": {"programs": release + javas}}))


def list_restarting(plan: Mapping[str, Any], hostvars: Any) -> list[str]:
    """Return the schedulers that will start with the installed release and Java. The role checks the others after their installation."""
    found = []
    for row in plan["rows"]:
        if row["component"] != SCHEDULER or not row["turn"] or row["state"] == REPAIR:
            continue
        if SCHEDULER in plan["restarted"] or not awaits_programs(find_look(raw(hostvars, row["host"]), SCHEDULER)):
            found.append(row["host"])
    return found


def list_guarded(hostvars: Any, groups: Mapping[str, list[str]], as_deployed: bool) -> list[str]:
    """Return the deployed upstream schedulers: all of them, or only the schedulers that the plan restarts."""
    found = []
    for host in groups.get(SCHEDULER, []):
        variables = raw(hostvars, host)
        seen = find_look(variables, SCHEDULER)
        if seen.get("settings") and seen["kind"] != EMBEDDED and (as_deployed or host in variables.get(RESTARTING, [])):
            found.append(host)
    return found
