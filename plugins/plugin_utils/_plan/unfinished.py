# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A run of rotate or restore leaves a record on each machine until it has finished. Meanwhile, only these two playbooks may start daemons."""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._look.secret_marks import UNFINISHED
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan import secure
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.hosts_files import raw
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.steps import write_command

Answers = Mapping[str, Mapping[str, Any]]  # host -> `deployed_with` of the module machine_info
Records = dict[str, dict[str, Any]]  # playbook -> its record, whose `variables` are the options that finish it


def collect_answers(hostvars: Any, hosts: Iterable[str]) -> Answers:
    return {host: raw(hostvars, host).get("_common_machine", {}).get("deployed_with") or {} for host in hosts}


def describe_record(playbook: str, variables: Mapping[str, Any], **more: Any) -> dict[str, dict[str, Any]]:
    """The filter _unfinished_record: return the file for component_files. Options without a value are left out."""
    options = {name: "true" if value is True else str(value) for name, value in variables.items() if value}
    content = json.dumps({"variables": options, **more}, sort_keys=True) + "\n"
    return {
        UNFINISHED[playbook]: {"content": content, "owner": "root", "group": "root", "mode": "0600", "secret": True}
    }


def find_records(answers: Answers) -> Records:
    records: Records = {}
    for answer in answers.values():
        for playbook, record in answer.get("unfinished", {}).items():
            # Machines differ if the run was killed while it wrote. A restore drops its backup only when all members have that state.
            if playbook not in records or "restore_from" not in record.get("variables", {}):
                records[playbook] = record
    return records


def find_retired(answers: Answers) -> tuple[list[str], bool]:
    """Return the machines with passwords that rotate has retired, and whether daemons have different sets.

    Only the second is proof: releases before 2.0.0 also listed a set that stayed, after a resumed run or a change of the CA.
    """
    former = {identity for answer in answers.values() for identity in answer.get("former", [])}
    sets = {}
    for host, answer in answers.items():
        sets[host] = {secure.read(mark).secrets for mark in answer.get("marks", {}).values()} - {""}
    return [host for host in sets if sets[host] & former], len(set().union(*sets.values())) > 1


def list_unfinished(answers: Answers) -> list[str]:
    """Return the playbooks that must finish, in that order. Retired passwords beside newer ones count, also without a record."""
    found = set(find_records(answers))
    if all(find_retired(answers)):
        found.add("rotate")
    return [playbook for playbook in ("restore", "rotate") if playbook in found]


def describe_unfinished(playbook: str) -> str:
    return f"A run of aurora.cluster.{playbook} has not finished"


def refuse_other_runs(answers: Answers, running: str = "") -> str:
    """Return why a playbook must not change the cluster, or "". A rotation may need a restore, if members have lost their state."""
    records = find_records(answers)
    if not records or running == "restore" or [*records] == [running]:
        return ""
    playbook = "restore" if "restore" in records else "rotate"
    return f"{describe_unfinished(playbook)}. aurora.cluster.status prints the command that finishes it. {write_command('status')}"
