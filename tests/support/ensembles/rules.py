# SPDX-License-Identifier: GPL-3.0-or-later
"""The safety rules of docs/architecture.md, judged by the true state."""

from __future__ import annotations

from functools import lru_cache

from ansible_collections.aurora.cluster.plugins.plugin_utils._plan import member_steps, ways_out
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.steps import Step

from ensembles.runs import OUTSIDER, advise, list_groups, run, serve
from ensembles.truth import ALL, ZOOKEEPER, change, has_copy, start, stop

# The exceptions. Each function is named after one, and gives its reason.


def memory_cannot_be_seen(world, verb=""):
    """A server without a quorum does not tell its zxid, so nothing proves that its logs were deleted.

    That is no excuse if starting the stopped members would bring a quorum, and the run can begin with that.
    """
    startable = (
        []
        if stops_all_on_request(verb)
        else [host for host, member in world.named.items() if ALL.startswith(member.disk) and not member.history]
    )
    is_unlogged = any(member.memory and member.disk == "1" for member in world.members)
    return is_unlogged and not change(world, startable, start).leader


def memory_cannot_be_copied(world):
    """No disk has all data, and too few members are left to take it from a memory. A confirmed restore accepts the loss."""
    return not world.leader and not any(member.disk == ALL and member.flaw != "broken" for member in world.members)


def needs_repair_by_hand(world):
    """No playbook starts a machine, raises a limit that only the operator knows, or overwrites a disk that it cannot read."""
    return any(member.unit == "away" or member.flaw in ("limit", "hidden") for member in world.members)


def stops_all_on_request(verb):
    """An operator who runs these playbooks asks for the stop. update_machines refuses a small ensemble without its option."""
    return verb in ("restore", "rotate", "drill")


def renews_no_certificate(world, verb):
    """A restarted member cannot join with an expired certificate. So these playbooks refuse, and name site."""
    return verb in ("restart", "drill", "update") and any(member.certificate for member in world.members)


def hangs_beside_an_expired_member(world):
    """No playbook stops a hanging server with a gap, and the renewal waits for its vote. The operator must stop that server by hand."""
    has_gap = any(member.unit == "hangs" and member.disk == "13456" for member in world.members)
    return has_gap and any(member.certificate for member in world.members)


def is_intact(member):
    return member.unit in ("up", "down") and member.disk in (ALL, ALL[:-1]) and not member.flaw and not member.history


def is_healed(world):
    return serve(world, world.named) and all(
        one.disk == one.memory and not (one.flaw or one.setting or one.certificate) for one in world.members
    )


def check_last_copy(world, verb, named, done):
    end = done.way[-1]
    is_accepted = (
        verb == "restore"
        and bool(done.recovery.costs)
        and not any(m.disk == ALL and m.flaw != "broken" for m in world.members)
    )
    is_chosen = (
        verb == "restore"
        and named in world.named
        and (world.named[named].history or "holes" in " ".join(done.recovery.costs))
    )
    if has_copy(world) and not (is_accepted or is_chosen or memory_cannot_be_seen(world, verb)):
        if not has_copy(end):
            yield "1: loses the last copy"
        elif end.leader and end.named[end.leader].memory != ALL:
            yield "1: serves without the last copy"
    if world.component == ZOOKEEPER and any(
        not ALL.startswith(one.memory) for step in done.way for one in step.members
    ):
        yield "1: starts a member with a gap"


def check_doubt(world, verb, named, done):
    for host, member in world.named.items():
        is_asked = (verb, named) == ("reinit", host) or (
            verb == "restore" and any(f"{host} " in cost for cost in done.recovery.costs)
        )
        # Without a log of the other history, there is nothing to compare.
        has_witness = any(
            len(one.disk) > 1 and not one.history and one.flaw in ("", "limit") and one.unit != "away"
            for one in world.members
        )
        after = done.way[-1].named[host]
        if member.history and has_witness and not is_asked and (after.unit != "down" or not after.history):
            yield "3: starts or empties a possible survivor"


def check_source(world, done):
    if not (source := done.recovery.sources.get(world.component)):
        return
    own = world.named[source]
    rivals = [one.disk for one in world.members if one.disk and one.flaw != "broken" and not one.history]
    if world.component == ZOOKEEPER:
        rivals = [disk for disk in rivals if ALL.startswith(disk)]
    best = max(rivals or [own.disk], key=lambda disk: (disk[-1], len(disk)))
    if own.disk != best and ALL.startswith(best) and not own.history:
        yield "4: restores from a worse survivor"
    if any(one.flaw == "hidden" for one in world.members):
        yield "4: overwrites a member that it cannot read"
    if not ALL.startswith(own.disk) and "holes" not in " ".join(done.recovery.costs):
        yield "4: does not name the holes"


def check_run(world, verb, named):
    done = run(world, verb, named)
    applies = verb not in ("drill", "update") or serve(world, world.named)  # these two need a cluster that serves
    applies = applies and not renews_no_certificate(world, verb)
    if applies and not named and all(map(is_intact, world.members)) and done.outcome != "succeeds":
        yield f"5: {done.outcome} on intact members"
    if verb == "role" and done[:2] != run(world, "site", "")[:2]:
        yield "differs from site"
    if done.outcome == "refused":
        for step in [row.way_out for row in done.rows if row.way_out]:
            if step.playbook and take_step(world, step) == world and not needs_repair_by_hand(world):
                yield f"5: names {step.playbook}, which does not work"
        return
    yield from check_last_copy(world, verb, named, done)
    yield from check_doubt(world, verb, named, done)
    yield from check_source(world, done)
    if world.leader and not all(step.leader for step in done.way):
        is_told = member_steps.describe_pauses(done.rows, list_groups(world)) or (
            verb == "update" and len(world.members) < 3
        )
        is_told = is_told or any(row.turn == "still" for row in done.rows)
        if not done.way[-1].leader or not (is_told or stops_all_on_request(verb)):
            yield "2: ends a quorum"
    if (
        verb == "site"
        and done.outcome == "succeeds"
        and any((one.setting or one.certificate) and one.unit != "away" for one in done.way[-1].members)
    ):
        yield "succeeds without the change"


def take_step(world, step):
    """Do what an operator does with a printed step."""
    if step.systemctl.startswith("start"):
        return change(world, step.hosts, start)
    if step.systemctl:
        stopped = change(world, step.hosts, stop)
        return change(stopped, step.hosts, start) if step.systemctl.startswith("restart") else stopped
    if step.text.endswith(ways_out.CHOOSE_HISTORY.text):  # the operator knows the truth
        tries = [("reinit", host) for host, one in world.named.items() if one.history]
        tries += [("restore", host) for host in sorted(world.named, key=lambda host: bool(world.named[host].history))]
        return next((end for choice in tries if (end := run(world, *choice).way[-1]) != world), world)
    if "restart_reinit" in step.variables:
        return run(world, "reinit", step.variables["restart_reinit"]).way[-1]
    return run(world, step.playbook, step.variables.get("restore_from", "")).way[-1] if step.playbook else world


@lru_cache(maxsize=2**14)
def follow_advice(world, steps_left=12):
    """Take the first printed step that has an effect, and ask again. Return what goes wrong, or ""."""
    if is_healed(world):
        return ""
    steps = [*advise(world), Step("Apply the change.", "site")]
    if any(
        member.certificate for member in world.members
    ):  # restart_reinit then refuses, and sends the operator to site
        steps += [row.way_out for row in run(world, "site", "").rows if row.way_out]
    for step in steps if steps_left else []:
        if "aurora_cluster_confirm" in step.variables:
            return "4: advice has the confirmation"
        if step.variables.get("restore_from") == "BACKUP":
            return (
                "3: advises the backup beside a whole copy"
                if has_copy(world) and not memory_cannot_be_copied(world)
                else ""
            )
        if step.systemctl.startswith("restart"):  # the operator accepts the loss
            return "" if len(world.members) == 1 or memory_cannot_be_copied(world) else "3: advises a needless loss"
        if (after := take_step(world, step)) != world:
            is_accepted = step.systemctl.startswith("stop") or (
                step.playbook in ("restore", "") and memory_cannot_be_copied(world)
            )
            if has_copy(world) and not has_copy(after) and not is_accepted and not memory_cannot_be_seen(world):
                return f"1: the advice {step.playbook} loses the last copy"
            return follow_advice(after, steps_left - 1)
    # A lone or new replica without any state is a new ensemble, which this model does not begin.
    return (
        ""
        if needs_repair_by_hand(world)
        or hangs_beside_an_expired_member(world)
        or not any(one.disk for one in world.members)
        else "5: the advice leads nowhere"
    )


def check_proof(world):
    """No printed command replaces the data of a member whose disk is intact, unless a majority has truly lost its data."""
    lost = [host for host, one in world.named.items() if one.flaw == "broken" or one.disk in ("", "1", "13456")]
    for step in advise(world):
        if step.playbook == "restore" and len(lost) <= (len(world.members) - 1) // 2:
            yield "3: advises a restore without proof"
        if (host := step.variables.get("restart_reinit")) and host not in lost:
            yield "3: advises to empty a whole member"


def check_world(world):
    alike = {(member, host == world.leader): host for host, member in world.named.items() if member.unit != "away"}
    hosts = list(alike.values())
    operations = [(verb, "") for verb in ("site", "role", "restart")] + [("reinit", host) for host in hosts]
    if all(member.unit != "away" for member in world.members):  # these refuse --limit
        operations += [(verb, "") for verb in ("rotate", "drill", "update")]
        operations += [("restore", host) for host in (*hosts, OUTSIDER)]
        yield from filter(None, [follow_advice(world)])
    yield from check_proof(world)
    for verb, named in operations:
        for fault in check_run(world, verb, named):
            yield f"{fault} ({verb}{' of another ensemble' * (named == OUTSIDER)})"


def list_faults(worlds):
    return sorted({f"{fault}\t{name}" for name, world in worlds.items() for fault in check_world(world)})
