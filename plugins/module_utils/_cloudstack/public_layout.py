# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What there is and shall be of addresses, forwarded ports and rules, as maps whose keys are the same for the same thing.

("address", KEY)                     a public address; KEY is a machine's name, or the place that ports are forwarded in
("forward", NAME, PORT)              ssh of the machine by this port of the address
("ports", NAME, FIRST, LAST)         these ports of the address lead to the same ports of the machine
("nat", NAME)                        static NAT to the machine
("firewall", KEY, *RULE)             who may come in by the address of KEY
("tier", ID), ("acl", VPC, WAY, *RULE)   who may come in to, and go out of, a tier of a VPC
("egress", ID)                       what lets everything out of an isolated network that lets nothing out by default
"""

from __future__ import annotations

from typing import NamedTuple

from ansible_collections.aurora.cluster.plugins.module_utils._clouds.access import network_text, rule_text
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.errors import Problems
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.rows import integer, text
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.networks import (
    ANYWHERE,
    is_source_nat,
    is_static_nat,
    place_of,
    rules_of,
)
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.openings import (
    SSH,
    Opening,
    list_rules,
    overlap,
    read_forwarded_ports,
    show_ports,
    without_overlap,
)

OUT = ("all", None, None, ANYWHERE)


class Member(NamedTuple):
    """A machine of the cluster. `id` is None until it is deployed; `network` is the row of its first network."""

    name: str
    id: str | None
    network: dict
    groups: tuple = ()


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


def ports_text(ports, called, name):
    return f"{show_ports(ports)} on {called} forwarded to {name}"


def egress_text(network):
    return f"all outgoing traffic is allowed from {network.get('name')}"


def forwards_in_the_way(have, want):
    """The rows of forwarded ports that nobody wants and that overlap with those which are to come."""
    coming = [key[2:] for key in want.keys() - have.keys() if key[0] == "ports"]
    going = [key for key in have.keys() - want.keys() if key[0] == "ports"]
    return [have[key].row for key in going if any(overlap(key[2:], ports) for ports in coming)]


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
    """`members` are set by the user of it, who calls `load`.

    `warnings` is the list that they are appended to.
    """

    def __init__(self, nets, wish, acl_name, warnings):
        self._nets = nets
        self._wish = wish
        self._acl_name = acl_name
        self._warnings = warnings
        self.forwarding = wish["method"] == "port_forward"
        self.members = []
        # Whether all members are there; else nothing that one of them may need is given up.
        self.complete = True
        self.cidrs, self.admin_ports, self.openings, self.peer_cidrs = [], [], [], []
        self._ports = {}
        # What networks do with what goes out, by their ids.
        self._out = {}

    def load(self):
        self.addresses = self._nets.addresses()
        self._forwards = self._nets.forwards()
        self._firewall = self._nets.firewall()

    def forget(self, ids: set[str]) -> None:
        """Plan without these addresses and rules, which go before anything is added."""
        self.addresses = [row for row in self.addresses if row["id"] not in ids]
        self._forwards = [row for row in self._forwards if row["id"] not in ids]
        self._firewall = [row for row in self._firewall if row["id"] not in ids]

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
                first, last = read_forwarded_ports(row)
                taken.update(range(first, last + 1))
            for first, last in (opening.ports for opening in self.openings):
                taken.update(range(first, last + 1))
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
            vpc = text(member.network.get("vpcid"))
            want["address", key] = called
            admin_ports = self.admin_ports
            if self.forwarding:
                port = self.port(member)
                want["forward", member.name, port] = f"SSH to {member.name} via port {port} on {called}"
                for ports in self.forwarded_ports(member):
                    want[("ports", member.name, *ports)] = ports_text(ports, called, member.name)
                # An ACL is about the machines' own ports.
                admin_ports = [(SSH, SSH) if vpc else (port, port)]
            else:
                want["nat", member.name] = f"static NAT from {called} to {member.name}"
            admins = [Opening(ports, cidr) for ports in admin_ports for cidr in self.cidrs]
            rules = list_rules(admins + self._openings_of(member))
            if vpc:
                self._want_acl(want, member, vpc, rules)
                continue
            want.update({("firewall", key, *rule): f"{rule_text(rule)} to {called}" for rule in rules})
            if self._needs_way_out(member.network):
                want["egress", member.network["id"]] = egress_text(member.network)
        return want

    def _openings_of(self, member):
        return [opening for opening in self.openings if not self.forwarding or opening.group in member.groups]

    def forwarded_ports(self, member):
        """The ports besides ssh that the shared address forwards to a member."""
        return without_overlap(opening.ports for opening in self._openings_of(member)) if self.forwarding else []

    def _want_acl(self, want, member, vpc, rules):
        want["tier", member.network["id"]] = f"tier {member.network.get('name')} uses ACL {self._acl_name}"
        # The ACL also filters what comes from another tier.
        tiers = {text(other.network.get("cidr")) for other in self.members if place_of(other.network) == vpc} - {None}
        peers = [*self.peer_cidrs, *(map(network_text, tiers) if len(tiers) > 1 else [])]
        for rule in rules + [("all", None, None, cidr) for cidr in peers]:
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
            self._ports_there(have, member, address, called)
            if self._natted(member):
                have["nat", member.name] = Thing(f"static NAT from {called} to {member.name}", address)
            if not text(member.network.get("vpcid")):
                self._firewall_there(have, address, key, called)
                for row in self._egress_there(member.network)[:1]:
                    have["egress", member.network["id"]] = Thing(egress_text(member.network), row)
            self._tier_there(have, member)
        for row in self._left_over():
            have["address", row["id"]] = Thing(str(row.get("ipaddress")), row)
        return have

    def _egress_there(self, network):
        if not self._wish["egress"]:
            return self._nets.own_egress(network)
        return self._nets.egress(network) if self._needs_way_out(network) else []

    def _serves(self, row, member):
        """Whether a rule forwards ports as they are wanted for a member, with or without the cluster's tag."""
        ports = read_forwarded_ports(row)
        same = ports == read_forwarded_ports(row, "private") and str(row.get("protocol")).lower() == "tcp"
        return same and text(row.get("virtualmachineid")) == member.id and ports in self.forwarded_ports(member)

    def _ports_there(self, have, member, address, called):
        """The cluster's forwarded ports besides ssh, and those of people that do the same."""
        names = {other.id: other.name for other in self.members}
        for row in self._forwards_of(address):
            if self._nets.is_own(row) or self._serves(row, member):
                ports = read_forwarded_ports(row)
                name = names.get(text(row.get("virtualmachineid"))) or str(row.get("virtualmachinename"))
                have[("ports", name, *ports)] = Thing(ports_text(ports, called, name), row)

    def list_taken_ports(self, member):
        """The rules that forward a port which is wanted for a member to somewhere else, and that are not the cluster's to remove."""
        return [
            row
            for row in self._forwards_of(self.address(member))
            if any(overlap(read_forwarded_ports(row), ports) for ports in self.forwarded_ports(member))
            and str(row.get("protocol")).lower() == "tcp"
            and not (self._nets.is_own(row) or self._serves(row, member))
        ]

    def _firewall_there(self, have, address, key, called):
        """The rules of an address: all of one that the cluster acquired, those for the cluster's ports of another one."""
        own = self._nets.is_own(address)
        ports = {self.port(member) for member in self.members} if self.forwarding else set()
        forwarded = [read_forwarded_ports(row) for row in self._forwards_of(address) if self._nets.is_own(row)]
        forwarded += [opening.ports for opening in self.openings] if self.forwarding else []
        forwarded = without_overlap(forwarded)
        for row in self._firewall:
            if text(row.get("ipaddressid")) != text(address["id"]) or self._is_of_others(address, row):
                continue
            for rule in rules_of(row):
                within = rule[0] == "tcp" and any(
                    low <= (rule[1] or 0) and (rule[2] or 65535) <= high for low, high in forwarded
                )
                if own or within or (rule[1] == rule[2] and rule[1] in ports):
                    have[("firewall", key, *rule)] = Thing(f"{rule_text(rule)} to {called}", row)
                elif rule[0] == "tcp" and any((rule[1] or 0) <= port <= (rule[2] or 65535) for port in ports):
                    said = f"The firewall on {called} allows {rule_text(rule)}, which is not in your configuration. Remove that rule manually."
                    if rule[3] not in self.cidrs and said not in self._warnings:
                        self._warnings.append(said)

    def _is_of_others(self, address, row):
        """Whether a rule is for a port that leads to a machine which stays and is not wanted any more."""
        wanted = {member.id for member in self.members}
        for forward in self._forwards_of(address):
            stays = text(forward.get("virtualmachineid")) not in wanted and not self._nets.is_own(forward)
            if stays and (integer(row.get("startport")), integer(row.get("endport"))) == read_forwarded_ports(forward):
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
        ids = {member.id for member in self.members} | {None}
        left = []
        for row in self.addresses:
            leads_to = {text(one.get("virtualmachineid")) for one in self._forwards_of(row)}
            leads_to.add(text(row.get("virtualmachineid")))
            if self._nets.is_own(row) and text(row["id"]) not in used and leads_to <= ids:
                left.append(row)
        return left
