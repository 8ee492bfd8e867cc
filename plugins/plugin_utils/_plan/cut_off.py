# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Refuse to take a working agent out of the firewalls and hosts files. Ansible only warns of an inventory source that it cannot read."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Any

from ...module_utils._components import COMPONENTS
from ...module_utils._hosts.blocks import OURS
from ...module_utils._hosts.entries import canonical
from ...module_utils._look.firewall import WRITTEN, list_admitted
from .._inventory.endpoints import agent_names
from .._inventory.looks import find_look
from .._security.networks import allows
from .hosts_files import MACHINE, raw
from .rows import LEFT, REFUSED, Row

AGENT = "mesos_slave"
REASON = (
    "the agent runs tasks, but the inventory lacks its machine, so this run would shut the agent out. "
    "If an inventory source could not be read, fix the source. "
    "If the machine is dead, wait 75 s until Mesos has noticed, and run this again. Otherwise put the machine back, and run aurora.cluster.remove. "
    "To shut the machine out immediately, run aurora.cluster.firewall and aurora.cluster.hosts."
)


def find_dropped_entries(content: str, block: str, entries: str) -> dict[str, list[str]]:
    """Return address -> names of the lines in a hosts file's block whose address is not among the wanted entries."""
    begin, end = (f"{OURS.format(mark=mark)}{block}\n" for mark in ("BEGIN", "END"))
    written = content.partition(begin)[2].partition(end)[0]
    dropped: dict[str, list[str]] = {}
    if written in ("", f"{entries}\n"):
        return dropped
    wanted = set(entries.split())
    for words in map(str.split, written.lower().splitlines()):
        if words and words[0] not in wanted:
            dropped.setdefault(words[0], []).extend(words[1:])
    return dropped


def find_dropped_addresses(admitted: str, files: Mapping[str, Mapping[str, str]]) -> list[str]:
    """Return the single addresses that a firewall admits, and that the wanted files do not."""
    wanted = list_admitted(files[WRITTEN[0]]["content"])
    networks = [text for text in wanted if "/" in text]
    removed = sorted(set(admitted.split()).difference(wanted))
    return [address for address in removed if canonical(address) and not allows(networks, address)]


def writes_hosts(tags: Collection[str], skipped: Collection[str]) -> bool:
    """Return whether site.yml reaches hosts.yml. A user's own tag may select all plays."""
    return not set(tags) <= {"install", "preflight", "verify"} and {"hosts", *COMPONENTS}.isdisjoint(skipped)


def _collect_dropped(hostvars: Any, hosts: list[str]) -> dict[str, set[str]]:
    """Return address -> names of what the machines of a run would take out of their hosts files and firewalls."""
    # The hosts files keep a ZooKeeper server while settings name it, also after the playbook hosts.
    settings = [find_look(raw(hostvars, host), "zookeeper").get("settings") or {} for host in hosts]
    kept = {member.partition("=")[2].lower() for found in settings for member in found.get("members", "").split()}
    dropped: dict[str, set[str]] = {}
    for host in hosts:
        machine = raw(hostvars, host).get(MACHINE) or {}
        for address, names in machine.get("dropped_entries", {}).items():
            if kept.isdisjoint(names):
                dropped.setdefault(address, set()).update(names)
        for address in (machine.get("firewall") or {}).get("dropped", []):
            dropped.setdefault(address, set())
    return dropped


def find_cut_off(hostvars: Any, groups: Mapping[str, list[str]], hosts: list[str]) -> list[str]:
    """Return the agents with tasks whose machines the inventory lacks, and that a machine of the run would drop."""
    busy: dict[str, str] = {}
    for master in groups.get("mesos_master", []):
        busy.update((find_look(raw(hostvars, master), "mesos_master").get("answer") or {}).get("busy_agents", {}))
    dropped = _collect_dropped(hostvars, hosts)
    # An agent can advertise another address than the inventory's.
    words = set(dropped).union(*dropped.values())
    found = [name for name, address in busy.items() if address in words or name.lower() in words]
    if not found:
        return []
    # A machine that the inventory still names only has a new address.
    known = {name.lower() for name in [*groups["aurora_cluster"], *agent_names(groups.get(AGENT, []), hostvars)]}
    return sorted(name for name in found if known.isdisjoint({name.lower(), *dropped.get(busy[name], ())}))


def refuse_cut_off(rows: list[Row], agents: list[str]) -> list[Row]:
    """Return the rows with a refusal for each agent, in place of the row that says that it has left."""
    kept = [row for row in rows if not (row.component == AGENT and row.state == LEFT and row.host in agents)]
    return kept + [Row(AGENT, name, REFUSED, REASON) for name in agents]
