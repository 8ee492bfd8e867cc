# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decide whether new members of an ensemble start, join or are refused, and keep running masters listed. Pure, like the rest of the plan."""

from __future__ import annotations

from ansible_collections.aurora.cluster.plugins.module_utils._look.log_members import MEMBERS
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan import turns
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.rows import NEW, REFUSED, TURN_JOIN, TURN_START, Row


def holds_state(component: str, seen: dict, any_deployed: bool) -> bool:
    """Return whether a member holds state, so that new members have to join it instead of starting together with it.

    Aurora's logs are initialised on all schedulers before the first is deployed. While no scheduler is deployed, the cluster has never run.
    """
    if seen["state"] is False:
        return False
    return component != "aurora_scheduler" or any_deployed


def too_many(looks: dict[str, dict], group: list[str], elsewhere: list[str]) -> str:
    """Return a message if members that have left the group would still vote along with a new member. Otherwise return "".

    elsewhere: machines outside the group that still have the unit.
    """
    known = [host for host, seen in looks.items() if host in group and (seen["settings"] is not None or seen["answer"])]
    running = max(((seen["answer"] or {}).get("replicas", 0) for seen in looks.values()), default=0)
    if elsewhere:
        return f"the ensemble still includes {', '.join(elsewhere)} (no longer in the group)"
    if running > len(known):
        return f"{running} members are already running, but the group lists only {', '.join(known)}"
    return ""


def keep_running_masters(rows: list[Row], looks: dict[str, dict], group: list[str]) -> None:
    """Refuse a list of members that lacks a running master. The others would ignore it, but it could still be elected."""
    running = max(((seen["answer"] or {}).get("replicas", 0) for seen in looks.values()), default=0)
    for row in rows if running > len(group) else []:
        if row.turn and looks[row.host]["differs"].get(MEMBERS) in ("content", "missing"):
            row.refuse(
                f"{running} masters are running, but the group mesos_master lists only {', '.join(group)}, which would ignore the others. "
                "Put the others back into the group. Or put them into aurora_cluster_leaving, and run aurora.cluster.resize."
            )


def refuse_lost_state(component: str, row: Row, seen: dict) -> None:
    """Refuse a deployed member without state when no other member has state either, because its disk may not be mounted.

    Settings are written after the scheduler's log, and after the file with a ZooKeeper server's number. So an interrupted first run is not refused.
    """
    if seen["settings"] is None or component == "mesos_master" or (component == "zookeeper" and seen["member"]):
        return
    row.refuse(
        f"already deployed, but the data is missing from {', '.join(seen['directories'])}. Mount the data disk and run this again. "
        "If the data is lost, restore a backup (aurora.cluster.restore). To start without data, run aurora.cluster.reset first."
    )


def plan_new_members(
    component: str, rows: list[Row], looks: dict[str, dict], group: list[str], elsewhere: list[str]
) -> None:
    """Decide whether each new member of an ensemble starts, joins or is refused. Machines that were not inspected may hold state."""
    # A member that lost its state counts as new.
    new = [row for row in rows if row.turn == TURN_START and (row.state == NEW or looks[row.host]["state"] is False)]
    if not new:
        return
    any_deployed = any(seen["settings"] is not None for seen in looks.values())
    residents = [host for host, seen in looks.items() if holds_state(component, seen, any_deployed)]
    newcomers = [row for row in new if row.host not in residents]
    unseen = [host for host in group if host not in looks]
    majority = len(group) // 2 + 1
    for row in newcomers:
        if unseen:
            row.refuse(
                f"cannot add a new member: this run did not inspect {', '.join(unseen)}, which may hold {component} state. "
                f"Run this again without --limit to include {', '.join(group)}."
            )
        elif not residents and not elsewhere:
            refuse_lost_state(component, row, looks[row.host])
        elif any(other.state == REFUSED for other in rows if other.host in residents):
            row.refuse(
                f"cannot add a new member while changes to the existing members ({', '.join(residents)}) are refused. "
                "If new members started first, they could outvote the members that hold the state."
            )
        elif others := too_many(looks, group, elsewhere):
            row.refuse(
                f"cannot add a new member: {others}. The ensemble would have too many voters, and a new majority could overwrite committed state. "
                + (
                    ""
                    if elsewhere
                    else "A machine that has just died is counted until its ZooKeeper session expires: wait a minute, and run this again. "
                )
                + "If a departing machine is in no other group, add it to aurora_cluster_leaving. Then run aurora.cluster.resize."
            )
        elif component == "mesos_master" and turns.has_never_formed(looks):
            continue
        elif len(residents) >= majority:
            row.turn, row.reason = TURN_JOIN, "; ".join(filter(None, [row.reason, f"will join {', '.join(residents)}"]))
        elif component != "mesos_master" or any((looks[host]["answer"] or {}).get("healthy") for host in residents):
            row.refuse(
                f"no local state. Of {', '.join(group)}, only {', '.join(residents)} {'has' if len(residents) == 1 else 'have'} state, but a new member must "
                f"copy the state from a majority ({majority} members). Recover the lost members, or restore a backup on all members (aurora.cluster.restore)."
            )
