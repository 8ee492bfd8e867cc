# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""From the names in a wish for machines to the ids a cloud knows them by; all that is wrong is found at once."""

from __future__ import annotations

import ipaddress

from ansible_collections.aurora.cluster.plugins.module_utils._clouds.errors import find_all
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.provider import Wanted
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.rows import boolean, rows, text
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.wishes import Lookup
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.errors import CloudStackError
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.sizes import (
    check_root_disk,
    data_disk_of,
    size_of,
    user_data_of,
)
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.templates import find_template

# Of a key, and of a value.
LONGEST_TAG = 255
OFFERINGS = {"offering": "listServiceOfferings", "disk offering": "listDiskOfferings"}


class Resolver(Lookup):
    """Looks names up, each listing fetched once."""

    def __init__(self, provider):
        super().__init__()
        self._cloud = provider.client
        self._scope = provider.scope
        self._cluster = provider.params["cluster"]
        self._key_pair = provider.keys.name if provider.keys else None
        self._group = provider.group.name if provider.group else None
        self._spread = provider.spread
        self._public = provider.public
        self._lists = {}
        # Who wants an address, by network.
        self._addresses = {}
        # Which template each name stands for.
        self.chosen = {}
        # By machine: what keeps it from being made, and the templates of other accounts that have its template's name.
        self._refusals = {}
        self.foreign_templates = {}

    def refuse_new(self, machine, text):
        """Remember a problem that counts only if the machine has to be made."""
        self._refusals.setdefault(machine, []).append(text)

    def list(self, command, **params):
        known = (command, tuple(sorted(params.items())))
        if known not in self._lists:
            # What has no id cannot be asked for; key pairs of old servers are known by their names alone.
            listed = rows(self._cloud.list(command, **params))
            self._lists[known] = [row for row in listed if text(row.get("id")) or command == "listSSHKeyPairs"]
        return self._lists[known]

    def find_offering(self, machine: str, kind: str, wanted: str | None, zone: dict | None) -> dict | None:
        """Zones may have offerings of the same name. A machine that exists keeps an offering that its zone has lost."""
        described = ("id", "displaytext", "disksize")
        of_zone = self.list(OFFERINGS[kind], zoneid=zone["id"]) if zone else []
        if wanted and find_all(wanted, of_zone):
            return self.find(machine, kind, wanted, of_zone, described)
        found = self.find(machine, kind, wanted, self.list(OFFERINGS[kind]), described)
        if found and zone:
            self.refuse_new(
                machine, f"{kind} {wanted} is not available in zone {zone.get('name')}: use a different {kind}"
            )
        return found

    def machine(self, wish):
        """What the wish for one machine means here, or None."""
        name = wish["name"]
        tags = self.tags(wish, self._cluster)
        zone = self.find(name, "zone", wish["zone"], self.list("listZones"), ("id", "description"))
        offering = self.find_offering(name, "offering", wish["offering"], zone)
        if zone is None:
            return None
        if str(zone.get("allocationstate")).lower() == "disabled":
            self.problem(
                name, f"zone {zone.get('name')} is disabled and is not accepting new machines: use a different zone"
            )
        template = find_template(self, name, wish["template"], zone["id"], self._scope) if wish["template"] else None
        size = size_of(self, wish, offering) if offering else {}
        data_disk = data_disk_of(self, wish, zone)
        groups = self._security_groups(wish, zone)
        own_group = bool(self._group) and self._group not in wish["security_groups"]
        key_pairs = self._key_pairs(wish)
        networks = self._networks(wish, zone)
        affinity = self._many(name, "affinity group", wish["affinity_groups"], "listAffinityGroups")
        spread = [part for group, part in self._spread.items() if group in wish["groups"]]
        user_data = user_data_of(self, wish, self._cloud.settings.method)
        if networks and (key_pairs or user_data):
            self._check_services(name, networks[0])
        if offering is None or template is None:
            return None
        check_root_disk(self, wish, template, offering)
        group_names = sorted([str(row.get("name")) for row in groups] + [self._group] * own_group)
        return Wanted(
            name=name,
            zone_id=text(zone.get("id")),
            tags=tags,
            facts={
                "state": "Running",
                "zone": text(zone.get("name")),
                "offering": text(offering.get("name")),
                "template": text(template.get("name")),
                "key_pairs": key_pairs,
                "security_groups": group_names or ["default"] * (boolean(zone.get("securitygroupsenabled")) is True),
                "affinity_groups": sorted([str(row.get("name")) for row in affinity] + [part.name for part in spread]),
                "networks": sorted(str(row.get("name")) for row in networks),
                "cpus": size.get("cpuNumber"),
                "memory": size.get("memory"),
                "address": self._address(wish, networks),
            },
            wish={
                "offering": offering,
                "template": template,
                "networks": networks,
                "security_groups": groups,
                "own_group": own_group,
                "affinity_groups": affinity,
                "spread": spread,
                "key_pairs": key_pairs,
                "user_data": user_data,
                "root_disk": wish["root_disk"],
                "size": size,
                "data_disk": data_disk,
                "address": wish["address"],
                "refusals": self._refusals.get(name, []),
                "foreign_templates": self.foreign_templates.get(name, []),
            },
        )

    def tags(self, wish, cluster):
        """CloudStack refuses all tags of a machine, which runs by then, if it takes one of them not."""
        found = super().tags(wish, cluster)
        for key in [key for key, value in found.items() if not value]:
            self.problem(wish["name"], f"tag {key!r} is empty: set a value or remove the tag")
        same = [key.lower() for key in found]
        if double := sorted(key for key in found if same.count(key.lower()) > 1):
            self.problem(
                wish["name"],
                f"tags {' and '.join(double)} differ only in case, but CloudStack tag keys are case-insensitive. Keep only one",
            )
        return found

    def tag_problem(self, key, value):
        longest = max(len(key), len(value))
        if longest <= LONGEST_TAG:
            return ""
        return f"too long ({longest} characters): CloudStack allows at most {LONGEST_TAG} in a tag key or value"

    def _many(self, machine, kind, names, command, **params):
        if not names:
            return []
        rows = self.list(command, **params, **self._scope)
        return [row for row in (self.find(machine, kind, name, rows) for name in names) if row]

    def _key_pairs(self, wish):
        """The names of all key pairs of a machine, those that are not the cluster's looked up."""
        more = ([wish["key_pair"]] if wish["key_pair"] else []) + wish["key_pairs"]
        for name in more:
            if name != self._key_pair:
                listed = self.list("listSSHKeyPairs", **self._scope)
                known = [{"id": row.get("name"), "name": row.get("name")} for row in listed]
                self.find(wish["name"], "key pair", name, known)
        first = [] if wish["key_pair"] or not self._key_pair else [self._key_pair]
        return list(dict.fromkeys(first + more))

    def _address(self, wish, networks):
        """The wished address, or None."""
        if not wish["address"]:
            return None
        cidr = text(networks[0].get("cidr")) if networks else None
        try:
            found = ipaddress.ip_address(wish["address"])
        except ValueError:
            self.problem(wish["name"], f"address: {wish['address']!r} is not a valid IP address (example: 10.1.1.20)")
            return None
        try:
            inside = not cidr or found in ipaddress.ip_network(cidr, strict=False)
        except ValueError:
            inside = True  # The cloud tells no network that it could be compared with.
        if not inside:
            self.problem(wish["name"], f"address {found} is not in network {networks[0].get('name')} ({cidr})")
        if networks and str(found) == text(networks[0].get("gateway")):
            self.problem(wish["name"], f"address {found} is the network gateway: use a different address")
        place = (text(networks[0].get("id")) if networks else None, found)
        if self._addresses.setdefault(place, wish["name"]) != wish["name"]:
            self.problem(
                wish["name"], f"address {found} is also assigned to {self._addresses[place]}: use a different address"
            )
        return str(found)

    def _networks(self, wish, zone):
        name = wish["name"]
        if wish["networks"] and zone.get("networktype") == "Basic":
            self.problem(
                name,
                f"zone {zone.get('name')} uses Basic networking, so networks cannot be selected: remove `networks`",
            )
            return []
        found = []
        for wanted in wish["networks"]:
            listed = self.list("listNetworks", zoneid=zone["id"], **self._scope)
            vpc = self._vpc(wanted, zone) if not find_all(wanted, listed) else None
            if vpc:
                tiers = sorted(str(row.get("name")) for row in listed if text(row.get("vpcid")) == text(vpc["id"]))
                remedy = (
                    f"specify one of its tiers ({', '.join(tiers)})"
                    if tiers
                    else "create a tier in the VPC first, then specify that tier"
                )
                self.problem(name, f"{wanted} is a VPC, not a network: {remedy}")
            elif row := self.find(name, "network", wanted, listed, ("id", "displaytext", "type", "cidr")):
                found.append(row)
        whole = len(found) == len(wish["networks"])
        if self._public and whole and (problem := self._public.network_problem(found)):
            self.problem(name, problem)
        return found

    def _check_services(self, machine, network):
        """A machine gets its keys and user data by a service of its first network. One whose services are not told may have it."""
        services = [text(row.get("name")) for row in rows(network.get("service"))]
        if services and "UserData" not in services:
            self.problem(
                machine,
                f"network {network.get('name')} does not provide the UserData service, which delivers SSH keys and user data. "
                "Put a network with this service first in `networks`",
            )

    def _vpc(self, wanted, zone):
        """The VPC of this name, None if there is none or the cloud knows no VPCs."""
        try:
            found = find_all(wanted, self.list("listVPCs", zoneid=zone["id"], **self._scope))
        except CloudStackError:
            return None
        return found[0] if found else None

    def _security_groups(self, wish, zone):
        """The groups that are there already; the cluster's own has no id yet."""
        names = wish["security_groups"]
        if (names or self._group) and boolean(zone.get("securitygroupsenabled")) is not True:
            self.problem(
                wish["name"],
                f"zone {zone.get('name')} does not support security groups. Remove the security groups, list an isolated network or VPC tier "
                "in `networks`, and set public_access",
            )
            return []
        return self._many(wish["name"], "security group", names, "listSecurityGroups")


def resolve_machines(provider, wishes):
    """The wishes as a list of Wanted."""
    resolver = Resolver(provider)
    resolver.names(wishes)
    machines = [resolver.machine(wish) for wish in wishes]
    resolver.check()
    provider.result["templates"] = resolver.chosen
    return machines
