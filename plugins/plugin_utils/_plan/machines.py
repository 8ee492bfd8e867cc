# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Plan the order in which machines are updated, and which of them reboot. Pure, like the rest of the plan.

The observed state of a machine (`seen`) is the result of the module machine_updates.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import asdict, dataclass, field
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._components import (
    COMPONENTS,
    DAEMONS,
    ENSEMBLES,
    SERVICES,
    UNIT_OF,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.endpoints import quorum
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.table import aligned, join_names

NEEDED, ALWAYS, NEVER = "needed", "always", "never"
TURN_AGENTS, TURN_MEMBERS = "agents", "members"  # in batches, and one at a time
RESUMED = "resumed "  # before the turn of a machine whose update was interrupted
NAMED = 3  # how many packages are listed by name


@dataclass
class Wish:
    """The options of one machine.

    reboot: NEEDED, ALWAYS or NEVER. release: the codename of the next Debian. versions: package -> the versions that the inventory allows.
    deadline: the time after which its update does not start, or "". overload: whether its agent is drained even if tasks would stay pending.
    names: whether the collection manages its hosts file.
    """

    reboot: str = NEEDED
    release: str = ""
    outage: bool = False
    only_security: bool = False
    versions: dict[str, str] = field(default_factory=dict)
    reboot_timeout: int = 600
    deadline: str = ""
    pause: int = 0
    names: bool = True
    overload: bool = False


@dataclass
class Row:
    """The plan for one machine. The work takes all its orders from this row.

    does: update, restart or reboot, as shown in the table. turn: "" for a machine with nothing to do. reboot: whether it is known before the update
    that the machine reboots. drain: whether its agent is drained for that, and reactivated afterwards. here: whether the playbook runs on it.
    needs: the ensembles in which a majority of the other members must be healthy right before its update. release: the release that it is upgraded to.
    prepare: whether it first gets the updates of its present release. packages: its updates, or None if apt cannot list them yet.
    overload: whether a drain may leave tasks pending.
    drain_first: whether the drain comes before the installation. resumed: whether an earlier run was interrupted on it.
    waiting: the tasks that did not run before that run's drain, if it noted them. daemons: its components that are checked after its update.
    names: whether a reboot removes the cluster's names from its hosts file, so that they are written again.
    stopped: those of `daemons` that do not run. They are started after its update.
    installs: whether packages are installed. skips_reboot: whether it would reboot if the playbook did not run on it.
    """

    host: str
    wish: Wish
    does: str = ""
    why: str = ""
    turn: str = ""
    reboot: bool = False
    drain: bool = False
    here: bool = False
    needs: list[str] = field(default_factory=list)
    release: str = ""
    prepare: bool = False
    packages: list[str] | None = None
    overload: bool = False
    drain_first: bool = False
    resumed: bool = False
    names: bool = False
    waiting: list[str] | None = None
    daemons: list[str] = field(default_factory=list)
    stopped: list[str] = field(default_factory=list)
    installs: bool = False
    skips_reboot: bool = False


def _count(number: int, what: str) -> str:
    return f"{number} {what}{'s'[: number != 1]}"


def _packages(updates: Sequence[Mapping[str, Any]]) -> str:
    """Return '12 updates, 2 for security (libssl3, openssl)'."""
    urgent = [update["name"] for update in updates if update["security"]]
    named = urgent or [update["name"] for update in updates]
    names = ", ".join(named[:NAMED]) + (", …" if len(named) > NAMED else "")
    return f"{_count(len(updates), 'update')}{f', {len(urgent)} for security' if urgent else ''} ({names})"


def next_release(seen: Mapping[str, Any], wish: Wish) -> str:
    """Return the release to upgrade a machine to, including the target of an interrupted run; "" if it keeps its release."""
    return seen["begun"].get("release") or (wish.release if wish.release != seen["codename"] else "")


def row(host: str, seen: Mapping[str, Any], wish: Wish, controller: str) -> Row:
    """Return the plan for one machine, regardless of the other machines."""
    release, updates = next_release(seen, wish), seen["updates"]
    upgrade = f"Debian {seen['codename']} to {release}" if release != seen["codename"] else f"upgrade to {release}"
    reasons = [upgrade] if release else [_packages(updates)] if updates else []
    # Debian's release notes ask for the updates of the old release first.
    prepare = bool(release and updates) and not (seen["begun"].get("release") or seen["releases_ahead"])
    if prepare:
        reasons.append(f"first {_packages(updates)}")
    rebooted = seen["begun"].get("installed", "") not in ("", seen["computer"]) and release == seen["codename"]
    if seen["interrupted"]:
        reasons.append("an installation was interrupted")
    if seen["begun"]:
        reasons.append("an earlier run was interrupted")
    kernels = [update["name"] for update in updates if re.match(r"linux-image-\d", update["name"])]
    reboots = [*seen["reboot"], *(kernels if not seen["container"] else [])]
    reboot = wish.reboot == ALWAYS or (wish.reboot == NEEDED and bool(reboots or (release and not rebooted)))
    here = bool(controller) and seen["computer"] == controller
    installs = bool(updates or release or seen["interrupted"])
    does = ["update"] if installs else []
    if reboot:
        does.append("no reboot" if here else "reboot")
        reasons += seen["reboot"] or ([] if reboots or release else ["reboot requested"])
    elif seen["daemons"]:
        does.append("restart")
    if seen["daemons"]:
        units = ", ".join(unit.partition(".")[0] for unit in seen["daemons"])
        reasons.append(f"outdated files still in use by {units}")
    if seen["begun"] and not does:
        does.append("finish")
    return Row(
        host,
        wish,
        ", ".join(does),
        "; ".join(reasons),
        reboot=reboot and not here,
        here=here,
        installs=installs,
        skips_reboot=reboot and here,
        release=release,
        prepare=prepare,
        packages=None if seen["interrupted"] else [update["name"] for update in updates],
    )


def may_reboot(each: Row) -> bool:
    """Return whether a machine is not known to reboot, but does if its updates require that."""
    return each.installs and each.wish.reboot == NEEDED and not (each.reboot or each.here)


def keeps_majority(group: list[str]) -> bool:
    """Return whether an ensemble keeps its majority without one of its members."""
    return len(group) - 1 >= quorum(group)


def next_step(row: Mapping[str, Any], seen: Mapping[str, Any]) -> dict[str, Any]:
    """Return the rest of a machine's turn. seen: its state after the updates were installed.

    drain: whether its agent is drained now. undrain: whether this playbook has to return its agent to service.
    entries: the components, each with an entry point of its role. Each component ends with its health check.
    """
    reboots = row["reboot"] or (not row["here"] and row["wish"]["reboot"] == NEEDED and bool(seen["reboot"]))
    outdated = {UNIT_OF.get(unit) for unit in seen["daemons"]}
    restart = [name for name in COMPONENTS if name in outdated and not reboots]
    # A daemon that started without the names may listen on the wrong address.
    starts = ["restart"] if row["names"] else ["service", "health"]
    checks = starts if reboots or row["resumed"] else ["health"]
    entries = {
        **dict.fromkeys(row["daemons"], checks),
        **dict.fromkeys(row["stopped"], starts),
        **{name: ["restart"] for name in restart},
    }
    drain = row["drain"] and reboots and not row["drain_first"]
    return {
        "host": row["host"],
        "reboot": reboots,
        "drain": drain,
        "undrain": row["drain"] and (drain or bool(seen["begun"].get("drained"))),
        "entries": [[name, entry] for name in COMPONENTS for entry in entries.get(name, [])],
    }


def outages(hosts: Iterable[str], groups: Mapping[str, list[str]]) -> list[str]:
    """Return a message for the ensembles that lose their majority while one of the hosts is down, and a message if a host is the only agent."""
    found: dict[str, list[str]] = {}
    agents = groups.get("mesos_slave") or []
    alone = [*agents] if len(agents) == 1 and {*agents} & {*hosts} else []
    for component in ENSEMBLES:
        group = groups.get(component) or []
        if {*group} & {*hosts} and not keeps_majority(group):
            found.setdefault(join_names(group), []).append(component)
    accept = "To accept the outage, add -e update_machines_outage=true."
    told = [
        f"{host} is the only Mesos agent. If the machine reboots, its tasks will be down until the reboot completes. {accept}"
        for host in alone
    ]
    if found:
        where = "; ".join(f"{', '.join(components)} on {names}" for names, components in found.items())
        told.append(
            f"These components will lose quorum if one member goes down: {where}. While their machines are being updated, existing tasks will keep running, "
            f"but jobs cannot be started or changed and lost tasks will not be replaced. {accept}"
        )
    return told


def refusals(looks: Mapping[str, Mapping[str, Any]], busy: list[Row], groups: Mapping[str, list[str]]) -> list[str]:
    """Return the reasons why the run must not start, one message each."""
    full = [
        f"{each.host}: {sentence}"
        for each in busy
        for key in ("obstacles", "lacking", *(["inhibitors"] if each.reboot else []))
        for sentence in looks[each.host][key]
    ]
    return full + outages([each.host for each in busy if not each.wish.outage], groups)


def notes(looks: Mapping[str, Mapping[str, Any]], rows: list[Row], controller: str) -> list[str]:
    """Return the notes that are shown below the table."""
    found = []
    if unsure := [row.host for row in rows if may_reboot(row)]:
        found.append(f"Rebooted only if the installed updates require it: {join_names(unsure)}.")
    if nameless := [row.host for row in rows if row.names and (row.reboot or row.resumed or may_reboot(row))]:
        found.append(
            f"Another program, such as cloud-init, rewrites /etc/hosts on {join_names(nameless)}. After a reboot, this playbook writes the names "
            "again and restarts the daemons. aurora.cluster.hosts explains how to turn the rewriting off."
        )
    found += [
        f"Stopped on {row.host}, and started after its update: {', '.join(row.stopped)}."
        for row in rows
        if row.turn and row.stopped
    ]
    deadlines = sorted({row.wish.deadline for row in rows if row.turn and row.wish.deadline})
    for deadline in deadlines:
        hosts = join_names([row.host for row in rows if row.turn and row.wish.deadline == deadline])
        found.append(f"No update starts on {hosts} after {deadline[:16].replace('T', ' ')}.")
    if containers := [row.host for row in rows if row.turn and looks[row.host]["container"]]:
        found.append(
            f"Containers: {join_names(containers)}. Containers share the host's kernel and a reboot restarts only the container, so update the host as well."
        )
    if held := sorted({name for seen in looks.values() for name in seen["held"]}):
        found.append(f"Packages on hold or kept back by apt (not updated): {', '.join(held)}.")
    missed: dict[tuple[str, str], list[str]] = {}
    for host, seen in looks.items():
        for fix in seen["missed_fixes"].items():
            missed.setdefault(fix, []).append(host)
    found += [
        f"The security update of {name} is not installed on {join_names(hosts)}: {why}."
        for (name, why), hosts in missed.items()
    ]
    cautions: dict[str, list[str]] = {}
    for host, seen in looks.items():
        for sentence in seen["cautions"]:
            cautions.setdefault(sentence, []).append(host)
    found += [f"{join_names(hosts)}: {sentence}" for sentence, hosts in cautions.items()]
    if here := [row.host for row in rows if row.skips_reboot]:
        found.append(
            f"{here[0]} will not be rebooted because this playbook is running on it. Drain and reboot it manually afterwards, then run this again."
        )
    return found


def table(rows: list[Row]) -> list[str]:
    """Return the lines of the table: machines in update order, then machines with nothing to do. Machines with the same plan share a line."""
    found: dict[tuple[str, ...], list[str]] = {}
    for each in rows:
        found.setdefault((each.turn, each.does or "nothing", each.why), []).append(each.host)
    lines = [(join_names(hosts), does, why) for (_turn, does, why), hosts in found.items()]
    busy = sum(bool(each.turn) for each in rows)
    return [
        *aligned([("MACHINE", "ACTION", "WHY"), *lines]),
        f"{_count(len(rows), 'machine')}: {busy} to update, restart or reboot.",
    ]


def plan(
    looks: Mapping[str, Mapping[str, Any]],
    groups: Mapping[str, list[str]],
    leaders: Mapping[str, int],
    drained: Iterable[str],
    wishes: Mapping[str, Wish],
    controller: str,
    local: Iterable[str] = (),
) -> dict[str, Any]:
    """Return the rows in update order, the table, and the reasons to refuse the run.

    looks: host -> observed state. leaders: host -> how many ensembles it leads. drained: hosts whose agents an operator has drained; they stay drained.
    controller: the computer that runs the playbook. local: the balancers that serve only their own machine.
    """
    # Load balancers go one at a time too, so that the others serve meanwhile.
    public = {host for component in SERVICES for host in groups.get(component) or []} - {*local}
    members = public | {host for component in ENSEMBLES for host in groups.get(component) or []}
    agents = groups.get("mesos_slave") or []
    rows = [row(host, seen, wishes[host], controller) for host, seen in looks.items()]
    in_group = {name: {*(groups.get(name) or [])} for name in DAEMONS}
    for each in rows:
        begun = looks[each.host]["begun"]
        if each.does:
            each.turn = (RESUMED if begun else "") + (TURN_MEMBERS if each.host in members else TURN_AGENTS)
        each.resumed, each.waiting = bool(begun), [*begun["waiting"]] if begun.get("waiting") is not None else None
        each.names = each.wish.names and looks[each.host]["hosts_rewritten"]
        each.daemons = [name for name in DAEMONS if each.host in in_group[name]]
        each.stopped = [name for name in each.daemons if name in map(UNIT_OF.get, looks[each.host]["stopped"])]
        each.needs = [
            name for name in ENSEMBLES if each.host in (groups.get(name) or []) and keeps_majority(groups[name])
        ]
        # The tasks of a single agent wait until it is back, which update_machines_outage accepts.
        each.overload = each.wish.overload or len(agents) == 1
        each.drain = each.host in agents and (each.host not in drained or bool(begun.get("drained")))
        each.drain_first = each.drain and bool(each.reboot or each.release)
    # The canary is an agent. The controller comes after the machines that this run reboots.
    rows.sort(
        key=lambda each: (
            not each.turn,
            not each.resumed,
            each.host in members,
            each.here,
            leaders.get(each.host, 0),
            each.host not in agents,
        )
    )
    busy = [each for each in rows if each.turn]
    return {
        "rows": {each.host: asdict(each) for each in rows},
        "table": [*table(rows), *notes(looks, rows, controller)],
        "refusals": refusals(looks, busy, groups),
        "drains": [each.host for each in busy if each.drain_first or (each.drain and may_reboot(each))],
        "balancers": [each.host for each in busy if each.host in public and (each.reboot or may_reboot(each))],
        "to_do": bool(busy),
    }
