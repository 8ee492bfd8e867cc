# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What status says about an unfinished rotate or restore, and about retired passwords."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._components import ENSEMBLES
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations.answers import Groups
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations.backup import backup_contents
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations.faults import Fault, Kind
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan import unfinished
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.deployed_secrets import find_finishing_obstacle
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.losses import Loss
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.table import join_names
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.steps import Step

# Options in a record or in a printed command, and not of this run.
SOURCE, GONE, NEW_SECRETS = "restore_from", "restore_gone", "rotate_over_tasks"
NOT_RUNNING = (Kind.MOUNT, Kind.UNREACHABLE, Kind.SILENT, Kind.LOST, Kind.MISSING, Kind.STOPPED)


def list_problems(answers: unfinished.Answers) -> list[str]:
    records = unfinished.find_records(answers)
    problems = [unfinished.describe_unfinished(playbook) for playbook in sorted(records)]
    retired, is_mixed = unfinished.find_retired(answers)
    if retired and is_mixed and "rotate" not in records:
        problems.append(f"{join_names(retired)}: has passwords that aurora.cluster.rotate has retired")
    return problems


def warn_of_retired(answers: unfinished.Answers) -> list[str]:
    if not unfinished.find_retired(answers)[0] or unfinished.list_unfinished(answers):
        return []
    text = "Warning: the machines list their passwords as retired, so an earlier rotation may have been undone."
    return [str(Step(text, "rotate"))]


def _is_left_over(answers: unfinished.Answers, groups: Groups, faults: list[Fault]) -> bool:
    """Tell whether only machines that have missed the end of a restore have its record. A replaced member has none either."""
    members = {host for name in ENSEMBLES for host in groups.get(name, [])}
    running = members - {fault.host for fault in faults if fault.kind in NOT_RUNNING}
    return bool(running) and "restore" not in unfinished.find_records({host: answers.get(host, {}) for host in members})


def _advise_restore(
    recorded: Mapping[str, str], groups: Groups, losses: Mapping[str, Loss], silent: list[str], recovery: list[Step]
) -> Step:
    source = recorded.get(SOURCE, "")
    if source.startswith("/") and backup_contents(source):
        return Step("Finish the restore.", "restore", dict(recorded))
    members = [host for name in ENSEMBLES for host in groups.get(name, []) if host not in silent]
    # The operator's survivor may have chosen a history.
    is_usable = source in members and all(source in loss.survivors for loss in losses.values() if loss.majority_lost)
    if recovery and not is_usable:
        step = recovery[-1]
    else:
        text = "Start all daemons with the state that the members have now."
        step = Step(text, "restore", {SOURCE: source if is_usable else next(iter(members), "MACHINE")})
    if source.startswith("/"):
        step = Step(
            f"The backup {source} is not on this controller. Give a copy of it, or another backup, to aurora.cluster.restore. "
            f"Without one, a part of the state may stay as it was before the restore. {step.text}",
            step.playbook,
            step.variables,
        )
    gone = [host for host in recorded.get(GONE, "").split(",") if host in silent]
    if gone and step.playbook:
        step.variables[GONE], step.hosts = ",".join(gone), [f"!{host}" for host in gone]
    return step


def advise_finishing(
    hostvars: Any, groups: Groups, faults: list[Fault], losses: Mapping[str, Loss], recovery: list[Step]
) -> list[Step]:
    """Return the steps that take the place of all other commands, or no steps. recovery: the steps for a lost majority or a doubted history."""
    answers = unfinished.collect_answers(hostvars, groups.get("aurora_cluster", []))
    if not (playbooks := unfinished.list_unfinished(answers)):
        return []
    options = {playbook: record.get("variables", {}) for playbook, record in unfinished.find_records(answers).items()}
    silent = [fault.host for fault in faults if fault.kind == Kind.UNREACHABLE]
    if "restore" in options and _is_left_over(answers, groups, faults):
        options["restore"] = {}  # the backup would replace all changes since
    steps = []
    if silent:
        steps.append(Step("If a machine is gone for good, replace it with an empty machine of the same name."))
    if obstacle := find_finishing_obstacle(hostvars, groups, "rotate" if "rotate" in playbooks else "restore"):
        steps.append(Step(obstacle))
    # Only restore sets state aside while the members have different passwords.
    if "restore" in playbooks or recovery or any(fault.kind == Kind.LOST for fault in faults):
        steps.append(_advise_restore(options.get("restore", {}), groups, losses, silent, recovery))
        if "rotate" in playbooks and steps[-1].playbook:
            steps[-1].variables[NEW_SECRETS] = "true"
    if "rotate" in playbooks:
        steps.append(Step("Finish the change of the passwords.", "rotate", dict(options.get("rotate", {}))))
    return steps
