# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""How machines in isolated networks and VPC tiers are reached: the difference to what shall be, and what is done about it."""

from __future__ import annotations

import ipaddress

from ansible_collections.aurora.cluster.plugins.module_utils._clouds import access
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.errors import Problems
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.plan import groups_of
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.provider import FAILED, GONE, Part
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.rows import rows, text
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.wishes import ROLE_TAG, cluster_mark
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.errors import CloudStackError
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.networks import (
    Networks,
    is_source_nat,
    is_static_nat,
    place_of,
)
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.openings import (
    read_forwarded_ports,
    read_openings,
    show_ports,
)
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.public_layout import (
    Layout,
    Member,
    Thing,
    forwards_in_the_way,
    in_the_way,
)
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.public_removal import NOT_OFFERED, Removal

DEFAULT_DENY = "default_deny"
NOT_PERMITTED = 531
# For machines that go: an earlier run may have made what this one does not name.
NOT_WISHED = {"method": "port_forward", "address": None}


class PublicAccess(Part):
    """One public address for each network with a forwarded ssh port for each machine, or an address for each machine."""

    per_machine = True

    def __init__(self, cloud, scope, wish, cluster, on_progress):
        super().__init__("public access")
        self._wish = wish
        self._cluster = cluster
        self._acl_name = cluster_mark(cluster)
        self._nets = Networks(cloud, scope, cluster, on_progress)
        self._layout = Layout(self._nets, wish, self._acl_name, self.warnings)
        self._changes = False
        # Whether this run gives machines access, and does not only remove some.
        self._provides = False

    # Looking

    def check(self):
        if self._wish is NOT_WISHED:
            return
        self._provides = True
        if not 1 <= self._wish["first_port"] <= 65535:
            raise Problems([f"public_access: first_port must be between 1 and 65535, got {self._wish['first_port']}"])
        self._layout.cidrs = [access.network(cidr) for cidr in self._wish["admin_cidrs"] or []]
        self._layout.admin_ports = [access.port_range(port) for port in self._wish["admin_ports"]]
        self._layout.peer_cidrs = [access.network(cidr) for cidr in self._wish["peer_cidrs"]]
        self._layout.openings = read_openings(self._wish)
        if warning := access.open_to_all(self._layout.cidrs):
            self.warnings.append(warning)
        self._layout.load()
        wished = self._wish["address"]
        if not wished:
            return
        row = next((row for row in self._layout.addresses if text(row.get("ipaddress")) == wished), None)
        problem = None
        if not self._layout.forwarding:
            problem = "`address` is only valid with port forwarding, because static NAT needs one address per machine. Remove `address`"
        elif row is None:
            known = ", ".join(sorted(str(row.get("ipaddress")) for row in self._layout.addresses)) or "none"
            problem = f"address {wished} is not allocated to this account (allocated: {known}). Remove `address` to acquire a new public IP address"
        elif is_static_nat(row):
            owner = row.get("virtualmachinename") or "a machine"
            problem = f"address {wished} is used for static NAT to {owner} and cannot be used for port forwarding. Use a different address"
        if problem:
            raise Problems([f"public_access: {problem}"])

    def network_problem(self, networks):
        """Why a machine in these networks cannot be reached this way, or None."""
        if not networks:
            return "public_access requires an isolated network or a VPC tier. Specify one in `networks`"
        network = networks[0]
        kind, name = str(network.get("type")), network.get("name")
        if not text(network.get("vpcid")):
            if kind.lower() == "isolated":
                return self._describe_missing_services(network, "Firewall")
            return f"network {name} is of type {kind} and has no firewall: remove public_access"
        acl = text(network.get("aclname"))
        if acl in (None, DEFAULT_DENY, self._acl_name):
            return self._describe_missing_services(network, "NetworkACL")
        return (
            f"tier {name} uses ACL {acl}, which does not belong to this cluster and will not be modified. Set the tier's ACL to "
            f"{DEFAULT_DENY} in the cloud console. The next run will then replace {DEFAULT_DENY} with the cluster ACL"
        )

    def _describe_missing_services(self, network, guard):
        """A network that lists no services may have them all."""
        services = [text(row.get("name")) for row in rows(network.get("service"))]
        needed = ["PortForwarding" if self._layout.forwarding else "StaticNat", guard]
        missing = [service for service in needed if services and service not in services]
        if not missing:
            return None
        return (
            f"network {network.get('name')} does not provide {' and '.join(missing)}, which public_access needs for "
            f"{self._wish['method']}. Use a network with another network offering"
        )

    # The difference, and what is done about it

    def _check_forwarded_ports(self):
        """One address serves one tier, and forwards a port to one machine."""
        layout, problems = self._layout, []
        networks = {member.network["id"] for member in layout.members}
        if len({layout.key(member) for member in layout.members}) < len(networks):
            problems.append("port_forward cannot reach several tiers of one VPC through one address. Use static_nat")
        for group in sorted({opening.group for opening in layout.openings}) if layout.forwarding else []:
            members = [member for member in layout.members if group in member.groups]
            if not members or len({layout.key(member) for member in members}) < len(members):
                problems.append(
                    f"port_forward forwards the public ports to one machine in the group {group}, but the group has "
                    f"{', '.join(member.name for member in members) or 'no machine'}. Put one machine into the group, or use static_nat"
                )
        for member in layout.members:
            problems += [
                f"{show_ports(read_forwarded_ports(row))} on {row.get('ipaddress')} cannot be forwarded to {member.name}, because a rule "
                f"already forwards to {row.get('virtualmachinename') or 'a machine'}. Delete that rule in the cloud console, or use other ports"
                for row in layout.list_taken_ports(member)
            ]
        return problems

    def _check_peers(self, steps):
        """Only a VPC routes between networks. In an isolated network, the machines reach each other without a rule."""
        networks = [network for step in steps if step.wanted for network in step.wanted.wish["networks"]]
        if any(text(network.get("vpcid")) or not text(network.get("cidr")) for network in networks):
            return []
        own = [ipaddress.ip_network(network["cidr"], strict=False) for network in networks]
        return [
            f"peer_cidrs: {cidr} cannot reach an isolated network. Remove it, or use tiers of a VPC"
            for cidr in self._layout.peer_cidrs
            if not any(ipaddress.ip_network(cidr).overlaps(network) for network in own)
        ]

    def _check_networks(self, steps):
        """An address in a network that a machine is not in would be acquired in vain: machines keep their networks."""
        problems = []
        for step in steps:
            if step.action in ("start", "keep"):
                network = step.wanted.wish["networks"][0]
                cards = {text(card.get("networkid")) for card in rows(step.machine.row.get("nic"))} - {None}
                if cards and text(network["id"]) not in cards:
                    there = ", ".join(step.machine.facts["networks"]) or "another network"
                    problems.append(
                        f"{step.name}: cannot move an existing machine from {there} to {network.get('name')}. "
                        "Specify the machine's current network, or destroy and reprovision the machine"
                    )
        if problems:
            raise Problems(problems)

    def change(self, plan):
        if not self._provides:
            return None
        self._check_networks(plan.steps)
        self._layout.members = [
            Member(
                step.name,
                step.machine.id if step.machine else None,
                step.wanted.wish["networks"][0],
                tuple(groups_of(step.wanted.tags.get(ROLE_TAG))),
            )
            for step in plan.steps
            if step.wanted
        ]
        if problems := self._check_forwarded_ports() + self._check_peers(plan.steps):
            raise Problems([f"public_access: {problem}" for problem in problems])
        have, want = self._layout.there(), self._layout.wanted()
        self._changes = have.keys() != want.keys()
        if not self._changes:
            return None
        return sorted(thing.text for thing in have.values()) or "none", sorted(set(want.values()))

    def prepare(self):
        """Acquire addresses and guard tiers, while nobody is in."""
        if not self._changes:
            return
        have = self._layout.there()
        self._acquire()
        for member in self._layout.members:
            vpc = text(member.network.get("vpcid"))
            if vpc and ("tier", member.network["id"]) not in have:
                acl = self._acl(vpc)
                self._nets.guard(member.network, acl)
                self._nets.finish()
                member.network["aclname"] = self._acl_name
                have["tier", member.network["id"]] = Thing("", member.network)

    def _acquire(self):
        """Acquire the addresses that members lack."""
        before = [row["id"] for row in self._layout.addresses]
        lacking = [member for member in self._layout.members if self._layout.address(member) is None]
        missing = {self._layout.key(member): member.network for member in lacking}
        if not missing:
            return
        self._nets.acquire(list(missing.values()))
        self._layout.addresses = self._nets.addresses()
        # The first address of a new network becomes its source NAT address. Static NAT needs one more instead.
        taken = {
            text(row.get("vpcid")) or text(row.get("associatednetworkid"))
            for row in self._layout.addresses
            if is_source_nat(row) and self._nets.is_own(row) and row["id"] not in before
        }
        instead = {
            place_of(member.network): member.network
            for member in lacking
            if self._layout.address(member) is None and place_of(member.network) in taken
        }
        if instead:
            self._nets.acquire(list(instead.values()))
            self._layout.addresses = self._nets.addresses()

    def _acl(self, vpc):
        found = self._nets.acl_list(vpc, self._acl_name)
        return found or self._nets.make_acl_list(vpc, self._acl_name, f"aurora.cluster {self._cluster}")

    def finish(self, machines):
        if not self._changes:
            return False
        ids = {machine.name: machine.id for machine in machines if machine.state not in (FAILED, GONE)}
        # One whose deployment failed is reached when the next run has made it.
        self._layout.complete = all(member.name in ids for member in self._layout.members)
        self._layout.members = [
            member._replace(id=ids[member.name]) for member in self._layout.members if member.name in ids
        ]
        self._layout.load()
        have, want = self._layout.there(), self._layout.wanted()
        for row in in_the_way(have, want):
            self._nets.forbid(row)
        for row in forwards_in_the_way(have, want):
            self._nets.unforward(row)
        self._nets.finish()
        self._let_in(have, want)
        self._layout.load()
        # What is there more than once, or with a network too many, goes; what it held rightly is then given anew.
        have = self._layout.there()
        for row in {thing.row["id"]: thing.row for key, thing in have.items() if key not in want}.values():
            self._remove_row(row, have, want)
        self._nets.finish()
        self._layout.load()
        self._let_in(self._layout.there(), want)
        self._layout.load()
        return True

    def _remove_row(self, row, have, want):
        kinds = {key[0] for key, thing in have.items() if key not in want and thing.row is row}
        if "firewall" in kinds:
            self._nets.forbid(row)
        elif "acl" in kinds:
            self._nets.forbid_in_tier(row)
        elif kinds & {"forward", "ports"}:
            self._nets.unforward(row)
        elif "egress" in kinds:
            self._nets.shut_in(row)
        elif "address" in kinds and self._nets.is_own(row):
            self._nets.release(row)

    def _address(self, member):
        found = self._layout.address(member)
        if found is None:
            text = f"the public address acquired for {member.name} is missing from the response"
            raise CloudStackError(
                "listPublicIpAddresses",
                text,
                "Wait until the cloud lists the address before running again; otherwise a second address will be acquired.",
            )
        return found

    def _let_in(self, have, want):
        """Add what is wanted and missing."""
        by_key = {self._layout.key(member): member for member in self._layout.members}
        by_name = {member.name: member for member in self._layout.members}
        by_network = {member.network["id"]: member.network for member in self._layout.members}
        for key in sorted(want.keys() - have.keys(), key=str):
            kind = key[0]
            if kind == "forward":
                member = by_name[key[1]]
                self._nets.forward(member.name, self._address(member), key[2], member.id, member.network)
            elif kind == "ports":
                member = by_name[key[1]]
                self._nets.forward_ports(member.name, self._address(member), key[2:], member.id, member.network)
            elif kind == "nat":
                member = by_name[key[1]]
                self._nets.nat(self._address(member), member.id, member.network)
                self._layout.addresses = self._nets.addresses()
            elif kind == "firewall":
                self._nets.allow(self._address(by_key[key[1]]), key[2:])
            elif kind == "acl":
                self._nets.allow_in_tier(self._acl(key[1]), key[2], key[3:])
            elif kind == "egress":
                self._nets.let_out(by_network[key[1]])
        self._nets.finish()

    # When machines go

    def removal(self, going, staying, whole=True):
        staying = [machine for machine in staying if machine.state != GONE]
        if self._wish is NOT_WISHED and not (going or whole):
            return None
        # New machines take over a shared address, even if all the old ones go.
        keep_addresses = self._provides and self._layout.forwarding
        try:
            self._removal = Removal(self._nets, self._acl_name, going, staying, whole, keep_addresses)
        except CloudStackError as error:
            if not error.refused:
                raise
            # An account that may not even list such things has made none.
            if self._wish is not NOT_WISHED or error.code not in (*NOT_OFFERED, NOT_PERMITTED):
                self.warnings.append(f"Public addresses may have been left behind in the cloud. {error}")
            return None
        if self._provides:
            self._layout.forget(self._removal.list_ids())
        texts = self._removal.texts()
        self.warnings += self._removal.warnings
        return texts or None

    def detach(self) -> bool:
        self._removal.detach()
        return True

    def remove(self):
        self._removal.carry_out()
        return True

    def ssh(self, machine):
        """The address and port by which ssh reaches a machine, (None, None) if not by a forwarded port."""
        for member in self._layout.members:
            if member.name == machine.name and member.id:
                address = self._layout.address(member)
                if address and self._layout.forwarding and self._layout.forward_to(member):
                    return text(address.get("ipaddress")), self._layout.port(member)
        return None, None
