# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What there is and shall be of addresses, forwarded ports and rules, as maps whose keys are the same for the same thing.

("address", KEY)                     a public address; KEY is a machine's name, or the place that ports are forwarded in
("forward", NAME, PORT)              ssh of the machine by this port of the address
("nat", NAME)                        static NAT to the machine
("firewall", KEY, *RULE)             who may come in by the address of KEY
("tier", ID), ("acl", VPC, WAY, *RULE)   who may come in to, and go out of, a tier of a VPC
("egress", ID)                       what lets everything out of an isolated network that lets nothing out by default
"""

from __future__ import annotations

from typing import NamedTuple

from ansible_collections.aurora.cluster.plugins.module_utils._clouds.access import rule_text
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.errors import Problems
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.rows import integer, text
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.networks import (
    ANYWHERE,
    is_source_nat,
    is_static_nat,
    place_of,
    rules_of,
)

SSH = 22
OUT = ("all", None, None, ANYWHERE)


class Member(NamedTuple):
    """A machine of the cluster. `id` is None until it is deployed; `network` is the row of its first network."""

    name: str
    id: str | None
    network: dict


class Thing(NamedTuple):
    """Something there is: how a difference tells it, and the cloud's row."""

    text: str
    row: dict


def way_of(row):
    """Which way an ACL rule is for: ingress or egress, and a rule that denies is of neither."""
    way = str(row.get("traffictype")).lower()
    return way if str(row.get("action")).lower() != "deny" else f"{way} deny"


def acl_text(way, rule, acl):
    if (way, rule) == ("egress", OUT):
        return f"all outgoing traffic is allowed from tiers with ACL {acl}"
    return f"{rule_text(rule)} ({way} rule for tiers with ACL {acl})"


def without_overlap(ranges):
    """The same ports in ranges of which none overlap, since CloudStack refuses such firewall rules."""
    joined = []
    for first, last in sorted(ranges):
        if joined and first <= joined[-1][1]:
            joined[-1] = (joined[-1][0], max(last, joined[-1][1]))
        else:
            joined.append((first, last))
    return joined


def in_the_way(have, want):
    """The rows of firewall rules that nobody wants and that overlap with one which is to come."""
    return {
        have[old].row["id"]: have[old].row
        for old in have.keys() - want.keys()
        for new in want.keys() - have.keys()
        if old[0] == new[0] == "firewall"
        and (old[1], old[2], old[5]) == (new[1], new[2], new[5])
        and (old[3] or 1) <= new[4]
        and new[3] <= (old[4] or 65535)
    }.values()


class Layout:
    """`members` and `going` (ids of machines that are going to be destroyed) are set by the user of it, who calls `load`.

    `warnings` is the list that they are appended to.
    """

    def __init__(self, nets, wish, acl_name, warnings):
        self._nets = nets
        self._wish = wish
        self._acl_name = acl_name
        self._warnings = warnings
        self.forwarding = wish["method"] == "port_forward"
        self.members = []
        self.going = set()
        # Whether all members are there; else nothing that one of them may need is given up.
        self.complete = True
        self.cidrs, self.admin_ports = [], []
        self._ports = {}
        # What networks do with what goes out, by their ids.
        self._out = {}

    def load(self):
        self.addresses = self._nets.addresses()
        self._forwards = self._nets.forwards()
        self._firewall = self._nets.firewall()

    def key(self, member):
        return place_of(member.network) if self.forwarding else member.name

    def address(self, member):
        """The row of the public address that the member is, or shall be, reached by; None if it has to be acquired."""
        if not self.forwarding:
            mine = [row for row in self.addresses if is_static_nat(row) and member.id]
            return next((row for row in mine if text(row.get("virtualmachineid")) == member.id), None) or self._spare(
                member
            )
        if self._wish["address"]:
            return next((row for row in self.addresses if text(row.get("ipaddress")) == self._wish["address"]), None)
        return next((row for row in self._free(member) if not is_static_nat(row)), None)

    def _free(self, member):
        """The cluster's own addresses in the place of a member, in a lasting order."""
        place = place_of(member.network)
        here = [
            row
            for row in self.addresses
            if self._nets.is_own(row) and place in (text(row.get("vpcid")), text(row.get("associatednetworkid")))
        ]
        return sorted(here, key=lambda row: str(row.get("ipaddress")))

    def _spare(self, member):
        """An address that was acquired and has no machine yet. They are given out in the order of the members."""
        without = [
            other
            for other in self.members
            if not self._natted(other) and place_of(other.network) == place_of(member.network)
        ]
        spare = [
            row
            for row in self._free(member)
            if not (is_static_nat(row) or is_source_nat(row) or self._forwards_of(row))
        ]
        index = without.index(member) if member in without else len(spare)
        return spare[index] if index < len(spare) else None

    def _natted(self, member):
        return any(
            is_static_nat(row) and member.id and text(row.get("virtualmachineid")) == member.id
            for row in self.addresses
        )

    def _called(self, member):
        address = self.address(member)
        return str(address.get("ipaddress")) if address else "a new address"

    def _forwards_of(self, address):
        return [row for row in self._forwards if address and text(row.get("ipaddressid")) == text(address["id"])]

    def port(self, member):
        """The public port that leads to a member: the one there is, or the first that is free."""
        there = self.forward_to(member)
        if there:
            return integer(there.get("publicport"))
        if member.name not in self._ports:
            address = self.address(member)
            taken = set(self._ports.values())
            for row in self._forwards_of(address):
                if text(row.get("virtualmachineid")) not in self.going:
                    first = integer(row.get("publicport")) or 0
                    taken.update(range(first, (integer(row.get("publicendport")) or first) + 1))
            taken.update(self.port(other) for other in self.members if self.forward_to(other))
            free = (port for port in range(self._wish["first_port"], 65536) if port not in taken)
            self._ports[member.name] = next(free, None)
            if self._ports[member.name] is None:
                raise Problems(
                    [f"public_access: no free port at or above {self._wish['first_port']}. Set a lower first_port"]
                )
        return self._ports[member.name]

    def forward_to(self, member):
        for row in self._forwards_of(self.address(member)) if member.id else ():
            ssh = integer(row.get("privateport")) == SSH and str(row.get("protocol")).lower() == "tcp"
            if ssh and text(row.get("virtualmachineid")) == member.id:
                return row
        return None

    # What there shall be

    def wanted(self):
        want = {}
        for member in self.members:
            key, called = self.key(member), self._called(member)
            want["address", key] = called
            if self.forwarding:
                port = self.port(member)
                want["forward", member.name, port] = f"SSH to {member.name} via port {port} on {called}"
                ports = [(port, port)]
            else:
                want["nat", member.name] = f"static NAT from {called} to {member.name}"
                ports = self.admin_ports
            for first, last in ports:
                for cidr in self.cidrs:
                    self._want_rule(want, member, key, called, first, last, cidr)
            if not text(member.network.get("vpcid")) and self._needs_way_out(member.network):
                want["egress", member.network["id"]] = (
                    f"all outgoing traffic is allowed from {member.network.get('name')}"
                )
        return want

    def _want_rule(self, want, member, key, called, first, last, cidr):
        vpc = text(member.network.get("vpcid"))
        if not vpc:
            rule = ("tcp", first, last, cidr)
            want[("firewall", key, *rule)] = f"{rule_text(rule)} to {called}"
            return
        # An ACL is about the machines' own ports.
        rule = ("tcp", *((SSH, SSH) if self.forwarding else (first, last)), cidr)
        want["tier", member.network["id"]] = f"tier {member.network.get('name')} uses ACL {self._acl_name}"
        want[("acl", vpc, "ingress", *rule)] = acl_text("ingress", rule, self._acl_name)
        if self._wish["egress"]:
            want[("acl", vpc, "egress", *OUT)] = acl_text("egress", OUT, self._acl_name)

    def _needs_way_out(self, network):
        if not self._wish["egress"]:
            return False
        ident = network["id"]
        if ident not in self._out:
            self._out[ident] = self._nets.way_out(network)
            if self._out[ident] is None:
                self._warnings.append(
                    f"Cannot determine whether network {network.get('name')} allows outgoing traffic by default. If the machines "
                    "cannot reach package repositories, add an egress rule in the cloud."
                )
        return self._out[ident] is False

    # What there is

    def there(self):
        have = {}
        for member in self.members:
            address, key, called = self.address(member), self.key(member), self._called(member)
            if address is None:
                self._tier_there(have, member)
                continue
            have["address", key] = Thing(called, address)
            if self.forwarding and (row := self.forward_to(member)):
                port = integer(row.get("publicport"))
                have["forward", member.name, port] = Thing(f"SSH to {member.name} via port {port} on {called}", row)
            if self._natted(member):
                have["nat", member.name] = Thing(f"static NAT from {called} to {member.name}", address)
            if not text(member.network.get("vpcid")):
                self._firewall_there(have, address, key, called)
                if self._needs_way_out(member.network):
                    for row in self._nets.egress(member.network)[:1]:
                        have["egress", member.network["id"]] = Thing(
                            f"all outgoing traffic is allowed from {member.network.get('name')}", row
                        )
            self._tier_there(have, member)
        for row in self._left_over():
            have["address", row["id"]] = Thing(str(row.get("ipaddress")), row)
        return have

    def _firewall_there(self, have, address, key, called):
        """The rules of an address: all of one that the cluster acquired, those for the cluster's ports of another one."""
        own = self._nets.is_own(address)
        ports = {self.port(member) for member in self.members} if self.forwarding else set()
        for row in self._firewall:
            if text(row.get("ipaddressid")) != text(address["id"]) or self._is_of_others(address, row):
                continue
            for rule in rules_of(row):
                if own or (rule[1] == rule[2] and rule[1] in ports):
                    have[("firewall", key, *rule)] = Thing(f"{rule_text(rule)} to {called}", row)
                elif rule[0] == "tcp" and any((rule[1] or 0) <= port <= (rule[2] or 65535) for port in ports):
                    said = f"The firewall on {called} allows {rule_text(rule)}, which is not in your configuration. Remove that rule manually."
                    if rule[3] not in self.cidrs and said not in self._warnings:
                        self._warnings.append(said)

    def _is_of_others(self, address, row):
        """Whether a rule is for a port that leads to a machine which stays and is not wanted any more."""
        wanted = {member.id for member in self.members} | self.going
        for forward in self._forwards_of(address):
            if text(forward.get("virtualmachineid")) not in wanted:
                port = integer(forward.get("publicport"))
                if integer(row.get("startport")) == integer(row.get("endport")) == port:
                    return True
        return False

    def _tier_there(self, have, member):
        vpc = text(member.network.get("vpcid"))
        if not vpc:
            return
        if text(member.network.get("aclname")) == self._acl_name:
            name = member.network.get("name")
            have["tier", member.network["id"]] = Thing(f"tier {name} uses ACL {self._acl_name}", member.network)
        acl = self._nets.acl_list(vpc, self._acl_name)
        for row in self._nets.acls(acl) if acl else ():
            way = way_of(row)
            for rule in rules_of(row):
                have[("acl", vpc, way, *rule)] = Thing(acl_text(way, rule, self._acl_name), row)

    def _left_over(self):
        """Addresses that the cluster acquired, in whichever network, and that nobody uses who stays and needs them."""
        if not self.complete:
            return []
        used = {text(row["id"]) for row in map(self.address, self.members) if row}
        ids = {member.id for member in self.members} | self.going | {None}
        left = []
        for row in self.addresses:
            leads_to = {text(one.get("virtualmachineid")) for one in self._forwards_of(row)}
            leads_to.add(text(row.get("virtualmachineid")))
            if self._nets.is_own(row) and text(row["id"]) not in used and leads_to <= ids:
                left.append(row)
        return left
