# SPDX-License-Identifier: GPL-3.0-or-later
"""The true state of each member, and what the daemons do with it. tests/system/compare_elections.py asks real servers.

Data is a text of numbered writes. The first write is in ZooKeeper's snapshot.
"""

from __future__ import annotations

import itertools
import random
from typing import NamedTuple

ZOOKEEPER, MASTER, SCHEDULER = "zookeeper", "mesos_master", "aurora_scheduler"
HOSTS, ALL = "abcde", "123456"


class Member(NamedTuple):
    unit: str  # up, down, hangs, or away for an unreachable machine
    memory: str
    disk: str
    flaw: str = ""  # hidden: the look cannot read the disk. broken, limit: the daemon cannot start
    history: str = ""  # other: it has another history. unproven: the same, but no transaction shows that
    setting: str = ""  # old: a change is pending. unread: it is written, and the daemon has not read it
    certificate: str = ""  # expired. unread: a new one is written, and the daemon still has the expired one
    unconnected: bool = False  # whether it runs without a connection to the other members


class World(NamedTuple):
    component: str
    members: tuple[Member, ...]
    leader: str
    wrong_clock: bool = False

    @property
    def named(self):
        return dict(zip(HOSTS, self.members, strict=False))


EVERYWHERE = {
    "runs": Member("up", ALL, ALL),
    "stopped": Member("down", "", ALL),
    "behind": Member("down", "", ALL[:-1]),
    "emptied": Member("down", "", ""),
    "runs-empty": Member("up", "", ""),
    "unreadable": Member("down", "", ALL, "hidden"),
    "unreachable": Member("away", "", ALL),
    "hangs": Member("hangs", ALL, ALL),
    "damaged": Member("down", "", ALL, "broken"),
    "runs-damaged": Member("up", ALL, ALL, "broken"),
}
SERVERS = {
    "gap": Member("down", "", "13456"),
    "runs-gap": Member("up", ALL, "13456"),
    "hangs-gap": Member("hangs", ALL, "13456"),
    "runs-unlogged": Member("up", ALL, "1"),
    "low-limit": Member("down", "", ALL, "limit"),
    "other-history": Member("down", "", ALL[:-2], history="other"),
    "unproven": Member("down", "", ALL[:-1], history="unproven"),
}
REPLICAS = {"hole": Member("down", "", "12356")}
KINDS = {ZOOKEEPER: EVERYWHERE | SERVERS, MASTER: EVERYWHERE | REPLICAS, SCHEDULER: EVERYWHERE | REPLICAS}


def list_voters(world):
    return [host for host, one in world.named.items() if one.unit == "up" and one.memory and not one.unconnected]


def connect(world):
    """A connection outlives a certificate. A new connection needs valid certificates on both sides, and an election needs new ones.

    A ZooKeeper server connects to its leader. A replica connects to each other replica.
    """
    voters, members = list_voters(world), world.named
    leader_stays = world.leader in voters and len(voters) > len(members) // 2
    for host, member in members.items():
        is_rejected = member.unit == "up" and bool(member.certificate) and len(members) > 1
        if not leader_stays:
            members[host] = member._replace(unconnected=is_rejected)
        elif not is_rejected and not (world.component == ZOOKEEPER and members[world.leader].certificate):
            members[host] = member._replace(unconnected=False)
    return world._replace(members=tuple(members.values()))


def elect(world):
    """A majority of members with data elects a leader. Members without data do not vote, and then copy the data."""
    world = connect(world)
    members, voters = world.named, list_voters(world)
    if len(voters) <= len(members) // 2:
        return world._replace(leader="")
    leader = world.leader if world.leader in voters else max(voters, key=lambda host: (members[host].memory[-1], host))
    data = members[leader].memory
    if world.component != ZOOKEEPER:  # the leader of a replicated log fills its holes from the others
        data = "".join(sorted({write for host in voters for write in members[host].memory}))
    for host, member in members.items():
        if world.component == ZOOKEEPER:  # a new leader writes a snapshot, and followers compare only the last zxid
            writes = member.memory[-1:] != data[-1] or host == leader != world.leader
        else:
            writes = member.memory != data
        if member.unit == "up" and writes and not member.unconnected:
            members[host] = member._replace(memory=data, disk=data, history="")
    return world._replace(members=tuple(members.values()), leader=leader)


def change(world, hosts, how):
    members = tuple(how(member) if host in hosts else member for host, member in world.named.items())
    return world if members == world.members else elect(world._replace(members=members))


def stop(member):
    setting, certificate = member.setting.replace("unread", ""), member.certificate.replace("unread", "")
    return member._replace(unit="down", memory="", setting=setting, certificate=certificate, unconnected=False)


def start(member):
    if member.unit != "down" or member.flaw in ("broken", "limit"):
        return member
    return member._replace(unit="up", memory=member.disk, flaw="", unconnected=True)


def configure(member):
    written = "" if member.unit == "down" else "unread"
    return member._replace(setting=member.setting and written, certificate=member.certificate and written)


def empty(member):
    return stop(member)._replace(disk="", flaw="", history="")


def has_copy(world):
    copies = [member.disk for member in world.members if member.flaw != "broken"]
    if world.component == ZOOKEEPER or world.leader:  # a replica votes from its disk
        copies += [member.memory for member in world.members]
    return ALL in copies


def _make_worlds(component, names, wrong_clock=False):
    members = tuple(KINDS[component][name] for name in names)
    lagging = [name for name in names if name in ("behind", "hole", "other-history", "unproven")]
    if len(lagging) > (len(names) - 1) // 2 or set(names) == {"unreachable"}:  # a majority has stored each write
        return
    voters = {
        member: host for host, member in zip(HOSTS, members, strict=False) if member.unit == "up" and member.memory
    }
    serves = sum(member in voters for member in members) > len(names) // 2
    if "runs-empty" in names and (serves or len(names) == 1):
        return
    for leader, setting in itertools.product(voters.values() if serves else [""], ["", "old"]):
        words = [name + "*" * (host == leader) for host, name in zip(HOSTS, names, strict=False)]
        words += ["CLOCK"] * wrong_clock + ["CHANGE"] * bool(setting)
        pending = tuple(member._replace(setting=setting) for member in members)
        yield " ".join(words), World(component, pending, leader, wrong_clock)


def list_worlds(component, size, sample=0, every_order=False, wrong_clock=False):
    """Return name -> world for all groups of a size, or for a seeded sample."""
    kinds = list(KINDS[component])
    groups = (
        itertools.product(kinds, repeat=size) if every_order else itertools.combinations_with_replacement(kinds, size)
    )
    if sample:
        chance = random.Random(size)
        groups = [chance.choices(kinds + ["runs", "emptied"] * 3, k=size) for _draw in range(sample)]
    return dict(world for names in groups for world in _make_worlds(component, names, wrong_clock))


def expire_certificates(worlds):
    """Return these worlds after all certificates have expired, after each single one has, and after all but the first have."""
    found = {}
    for name, world in worlds.items():
        hosts = HOSTS[: len(world.members)]
        for expired in filter(None, [hosts, *hosts, hosts[1:]]):
            members = [one._replace(certificate="expired" * (host in expired)) for host, one in world.named.items()]
            aged = world._replace(members=tuple(members))
            found[f"{name} EXPIRED={expired}"] = aged if world.leader else connect(aged)
            if world.leader and len(hosts) > 1:  # the network has failed for a moment since then
                found[f"{name} EXPIRED={expired} RECONNECTED"] = elect(aged._replace(leader=""))
    return found


def list_expired_worlds(component, every_order=False):
    """Return the groups of one and of three with expired certificates, in which at most one member has another fault than a stop."""
    worlds = list_worlds(component, 1) | list_worlds(component, 3, every_order=every_order)
    sound = (EVERYWHERE["runs"], EVERYWHERE["stopped"])
    return expire_certificates(
        {
            name: world
            for name, world in worlds.items()
            if "CHANGE" not in name and sum(member not in sound for member in world.members) <= 1
        }
    )


def make_world(component, *names, changed=False):
    return [world for _name, world in _make_worlds(component, names)][changed]
