# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What has to happen so that the machines of a cluster are those that are wanted. Pure functions over what there is."""

from __future__ import annotations

from ansible_collections.aurora.cluster.plugins.module_utils._clouds.hosts import roles_of
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.provider import (
    COVERED,
    GONE,
    KNOWN_EMPTY,
    MOVING,
    RUNNING,
    STOPPED,
    Machine,
)
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.wishes import CLUSTER_TAG, ROLE_TAG
from ansible_collections.aurora.cluster.plugins.module_utils._components import ENSEMBLES

# The facts that can still change before the first start of a machine.
SIZE = ("offering", "cpus", "memory")


class Step:
    """What happens to one machine. `action` is deploy, start, keep or destroy; `machine` is the cloud's, if any."""

    def __init__(self, name, action, machine=None, wanted=None):
        self.name = name
        self.action = action
        self.machine = machine
        self.wanted = wanted
        self.remove_tags, self.add_tags = tag_changes(machine, wanted) if action in ("start", "keep") else ({}, {})

    @property
    def changes(self):
        return self.action != "keep" or bool(self.remove_tags or self.add_tags)

    @property
    def is_new(self) -> bool:
        """Whether the machine is wanted and has never run."""
        return bool(self.action == "deploy" or (self.action == "start" and self.machine.never_ran))


class Plan:
    def __init__(self):
        self.steps = []
        self.problems = []
        self.warnings = []


def tag_changes(machine, wanted):
    """Tags to remove and to add. Those that nobody asked for stay, but for that of the groups: there may be none."""
    have = machine.tags
    add = {key: value for key, value in wanted.tags.items() if have.get(key) != value}
    gone = {ROLE_TAG} - wanted.tags.keys()
    if add.keys() == {ROLE_TAG} and groups_of(have.get(ROLE_TAG)) == groups_of(add[ROLE_TAG]):
        # The same groups, as an earlier version wrote them.
        return {}, {}
    return {key: value for key, value in have.items() if key in add or key in gone}, add


def groups_of(tag):
    """The groups that a tag names."""
    return roles_of(tag or "", ())[0]


def is_ours(machine, cluster):
    return machine.tags.get(CLUSTER_TAG) == cluster


def is_leaving(machine):
    """Whether it is being destroyed, and still holds what it used."""
    return machine.facts["state"] == "destroying"


def is_untagged(machine, cluster):
    """Whether it was deployed for the cluster and has not got its tag."""
    return machine.begun == cluster and CLUSTER_TAG not in machine.tags


def names_of(machines):
    return sorted(map(str, machines))


def facts_text(value):
    return ", ".join(map(str, value)) if isinstance(value, list) else str(value)


def drift(machine, wanted):
    """What differs and is not changed on a machine that exists, as texts: what is not as wanted, and what is there besides."""
    different, besides = [], []
    for field, want in wanted.facts.items():
        if machine.never_ran and field in SIZE:
            continue
        have = machine.facts.get(field)
        if have and field in wanted.joined:
            have = sorted({*have, *want})
        # What an answer leaves out is not known to differ, and what nobody asked for cannot.
        unknown = have is None or (have == [] and field not in KNOWN_EMPTY)
        if field == "state" or unknown or want in (None, []) or have == want:
            continue
        more = isinstance(want, list) and set(want) <= set(have)
        if not (field in COVERED and more):
            text = f"{field.replace('_', ' ')} (actual: {facts_text(have) or 'none'}; configured: {facts_text(want)})"
            (besides if more else different).append(text)
    return different, besides


def _step_for(plan, wanted, machines, cluster):
    """Append the step for one wanted machine, given all machines of its name."""
    name = wanted.name
    ours = [machine for machine in machines if is_ours(machine, cluster)]
    ours += [machine for machine in machines if is_untagged(machine, cluster)]
    if len(ours) > 1:
        ids = ", ".join(sorted(machine.id for machine in ours))
        plan.problems.append(f"{name}: {len(ours)} machines in this cluster have this name ({ids}). Delete all but one")
        return
    if not ours:
        # One whose zone is not told may be in this one.
        strangers = [machine for machine in machines if machine.zone_id in (None, wanted.zone_id)]
        if strangers:
            owner = strangers[0].tags.get(CLUSTER_TAG) or strangers[0].begun
            plan.problems.append(
                f"{name}: zone {wanted.facts['zone']} already has a machine with this name ({strangers[0].id}) that "
                + (
                    f"belongs to cluster {owner}. Use a different name"
                    if owner
                    else "does not belong to this cluster. Use a different name, or tag the existing machine with "
                    f"{CLUSTER_TAG}={cluster}"
                )
            )
        else:
            plan.steps.append(Step(name, "deploy", wanted=wanted))
        return
    machine = ours[0]
    if machine.state not in (RUNNING, STOPPED, MOVING):
        # Whether it ever ran, and what its disk holds, nobody knows here.
        plan.problems.append(
            f"{name}: machine {machine.id} is in state {machine.facts['state'] or 'unknown'} and will not be recreated automatically. "
            "Repair the machine in the cloud console, or delete it if you do not need its disk. Then run again"
        )
        return
    if machine.never_ran and machine.zone_id not in (None, wanted.zone_id):
        plan.problems.append(
            f"{name}: this machine never started in zone {machine.facts['zone']}, and cannot move to {wanted.facts['zone']}. "
            "Use a different name, and set `purge` to destroy the stopped machine"
        )
        return
    # One that is stopping is met in check mode, which does not wait for it.
    stops = machine.state == STOPPED or str(machine.facts["state"]).lower() == "stopping"
    plan.steps.append(Step(name, "start" if stops else "keep", machine, wanted))
    different, besides = drift(machine, wanted)
    if besides:
        plan.warnings.append(
            f"{name} has extra {' and '.join(besides)}. The extra entries are left in place; remove them manually if they are not needed."
        )
    if different:
        plan.warnings.append(
            f"{name} differs from its configuration in {', '.join(different)}. These changes are not applied to existing machines. "
            "Destroy and reprovision the machine, or change it manually in the cloud console."
        )


def make_plan(wishes, machines, cluster, purge):
    """The steps that lead from the cloud's machines to the wanted ones."""
    plan = Plan()
    destroyed = [machine for machine in machines if machine.recoverable]
    machines = [machine for machine in machines if machine.state != GONE]
    for wanted in wishes:
        _step_for(plan, wanted, [machine for machine in machines if machine.name == wanted.name], cluster)
    names = {wanted.name for wanted in wishes}
    others = [machine for machine in machines if is_ours(machine, cluster) and machine.name not in names]
    plan.problems += _perhaps_there(plan.steps, machines, cluster)
    plan.problems += _recoverable(plan.steps, destroyed, cluster)
    if purge:
        plan.problems += _perhaps_renamed(plan.steps, others)
        plan.steps += [Step(str(machine), "destroy", machine) for machine in others]
    elif others:
        plan.warnings.append(
            f"Keeping machines that are no longer in the cluster configuration: {', '.join(names_of(others))}. Set `purge` to destroy them."
        )
    plan.warnings += _left_over(machines, cluster, names)
    plan.problems += _obstacles(plan.steps)
    return plan


def _perhaps_there(steps, machines, cluster):
    """Problems of machines that are to be made and may be there, called in another spelling or by no name that is told."""
    new = {step.name.lower(): step.name for step in steps if step.action == "deploy"}
    problems = []
    for machine in machines if new else ():
        if is_ours(machine, cluster) and machine.name.lower() in new:
            problems.append(
                f"{new[machine.name.lower()]}: machine {machine.id} in this cluster is named {machine.name}, which differs only in case. "
                "Host names are case-insensitive, so use the existing capitalisation in the configuration"
            )
        elif not machine.name and (is_ours(machine, cluster) or not machine.id):
            problems.append(
                f"The cloud API returned {machine} without a name, so {', '.join(new.values())} may already exist. "
                "Set that machine's name in the cloud console, or contact your cloud provider"
            )
    return problems


def _recoverable(steps, destroyed, cluster):
    """Problems of machines that are to be made, and whose names and data a destroyed one still has."""
    problems = []
    for step in steps:
        for machine in destroyed if step.action == "deploy" else ():
            networks, wanted = (set(one.facts.get("networks") or []) for one in (machine, step.wanted))
            apart = machine.zone_id not in (None, step.wanted.zone_id) or (
                networks and wanted and not networks & wanted
            )
            if machine.name.lower() != step.name.lower() or apart:
                continue
            owner = (
                "this machine "
                if is_ours(machine, cluster) or machine.begun == cluster
                else "a machine with the same name outside this cluster "
            )
            problems.append(
                f"{step.name}: {owner}was destroyed but can still be recovered with its disk. Recover or expunge machine "
                f"{machine.id} in the cloud console, then run again. To free only the name, run "
                f"`cs --post updateVirtualMachine id={machine.id} name=gone-{machine.id[:8]}`"
            )
    return problems


def _joined(step):
    """The groups that a machine is in from this run on: all of a new one, and of one that is there those that its tag lacks."""
    present = groups_of(step.machine.tags.get(ROLE_TAG)) if step.machine and not step.machine.never_ran else ()
    return set(groups_of(step.wanted.tags.get(ROLE_TAG))).difference(present)


def _perhaps_renamed(steps, others):
    """Problems of machines that `purge` would destroy while others take their places among those that hold data."""
    problems = []
    for machine in others:
        groups = {*ENSEMBLES} & set(groups_of(machine.tags.get(ROLE_TAG)))
        new = [step.name for step in steps if step.wanted and groups & _joined(step)]
        if new and not machine.never_ran:
            problems.append(
                f"{machine}: `purge` would destroy this machine and its {', '.join(sorted(groups))} data, and {', '.join(new)} would replace "
                "the machine without inheriting that data. "
                "If you renamed the machine, use the same name in the configuration and in the cloud. Otherwise, run "
                "without `purge` first, and purge once the replacement has joined and the cluster is healthy"
            )
    return problems


def make_removal(names, machines, cluster):
    """The steps that remove machines of a cluster: those of the given names, or all."""
    plan = Plan()
    machines = [machine for machine in machines if machine.state != GONE]
    for machine in machines:
        # A run tags a machine before it starts the machine. Somebody may have removed the tags of any other, to keep it.
        interrupted = is_untagged(machine, cluster) and machine.never_ran and not machine.tags
        if (is_ours(machine, cluster) or interrupted) and (names is None or machine.name in names):
            plan.steps.append(Step(str(machine), "destroy", machine))
    plan.warnings = _left_over(machines, cluster, {step.machine.name for step in plan.steps})
    plan.problems = _obstacles(plan.steps)
    return plan


def _obstacles(steps):
    """Problems of machines that nothing can be done about, or that shall go and may not."""
    return [
        f"{step.name}: cannot manage this machine because the cloud API did not return the machine ID"
        for step in steps
        if step.changes and step.machine and not step.machine.id
    ] + [
        f"{step.name}: machine {step.machine.id} has delete protection enabled. Disable the protection in the cloud console"
        for step in steps
        if step.action == "destroy" and step.machine.protected
    ]


def _left_over(machines, cluster, names):
    """Warnings about machines that an interrupted run deployed and could not tag any more."""
    return [
        f"{machine} ({machine.id}) was deployed for this cluster, but lost its tag, or the run was interrupted before the machine was tagged. "
        f"The machine has been left unchanged. Tag it with {CLUSTER_TAG}={cluster}, or delete it manually."
        for machine in machines
        if is_untagged(machine, cluster) and machine.name not in names
    ]


def _told(one):
    """The facts of a Machine or Wanted that are known, and its tags."""
    return {**{name: value for name, value in one.facts.items() if value not in (None, [])}, "tags": one.tags}


def _resize(step: Step) -> Machine:
    """Return a step's machine with the size that it will have."""
    size = {field: step.wanted.facts.get(field) for field in SIZE}
    differs = any(value not in (None, step.machine.facts.get(field)) for field, value in size.items())
    if step.machine.never_ran and differs:
        return step.machine._replace(facts={**step.machine.facts, **size})
    return step.machine


def difference(plan):
    """Before and after, machine by machine, of those that change."""
    before, after = {}, {}
    for step in plan.steps:
        if not step.changes:
            continue
        before[step.name] = _told(step.machine) if step.machine else "absent"
        if step.action == "destroy":
            after[step.name] = "absent"
        elif step.action == "deploy":
            after[step.name] = _told(step.wanted)
        else:
            running = step.wanted.facts["state"] if step.action == "start" else step.machine.facts["state"]
            kept = {key: value for key, value in step.machine.tags.items() if key not in step.remove_tags}
            tags = {**kept, **step.add_tags}
            after[step.name] = {**_told(_resize(step)), "state": running, "tags": tags}
    return before, after
