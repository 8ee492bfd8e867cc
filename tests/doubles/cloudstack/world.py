# SPDX-License-Identifier: GPL-3.0-or-later
"""What the double offers from the start: users, projects, zones, offerings, templates and networks."""

from __future__ import annotations

import ipaddress

from .cloud import Cloud, User, known_id, now

DOMAIN = {"domainid": known_id("domain", "ROOT"), "domain": "ROOT"}
ZONES = {
    # name: (network type, security groups)
    "basic": ("Basic", True),
    "advanced": ("Advanced", False),
    "advanced-sg": ("Advanced", True),
}
OFFERINGS = {
    # name: (cpus, MHz, MiB)
    "Tiny": (1, 1000, 512),
    "Small": (1, 2000, 1024),
    "Medium": (2, 2000, 2048),
    "Large": (4, 2000, 8192),
    "Huge": (16, 1000, 2048),
}
# No host has more, so a larger machine fails to start.
HOST_CPUS = 8
# What an offering of any size says instead of a size: its limits, and what is fixed all the same.
CUSTOM = {
    "Custom": {},
    "Constrained": {
        "cpuspeed": 2000,
        "serviceofferingdetails": {"mincpunumber": "1", "maxcpunumber": "4", "minmemory": "512", "maxmemory": "4096"},
    },
}
DISKS = {"Twenty": {"disksize": 20, "iscustomized": False}, "Any size": {"disksize": 0, "iscustomized": True}}
TEMPLATES = ("Debian 12", "Debian 13", "Ubuntu 24.04")
VPCS = ("cloud", "bare")
NETWORKS = {
    # name: (zone, type, network); whether an isolated one lets everything out, the VPC and ACL of a tier
    "guest-basic": ("basic", "Shared", "10.200.0.0/24"),
    "cluster": ("advanced", "Isolated", "10.201.0.0/24", {"egressdefaultpolicy": False}),
    "storage": ("advanced", "Isolated", "10.202.0.0/24", {"egressdefaultpolicy": True}),
    "tier": ("advanced", "Isolated", "10.204.0.0/24", {"vpc": "cloud", "acl": "default_deny"}),
    "open tier": ("advanced", "Isolated", "10.205.0.0/24", {"vpc": "cloud", "acl": "default_allow"}),
    "wire": ("advanced", "L2", None),
    "guest-sg": ("advanced-sg", "Shared", "10.203.0.0/24"),
}
PROJECTS = ("blue", "green")
USERS = (
    User("alice-key", "alice-secret", "alice", projects=("blue", "green")),
    User("bob-key", "bob-secret", "bob", projects=("blue",)),
    User("carol-key", "carol-secret", "carol", domain_admin=True),
    User("admin-key", "admin-secret", "admin", admin=True, projects=PROJECTS),
)


def owner_of(account: str) -> dict:
    return {"account": account, **DOMAIN}


def owner_project(name: str) -> dict:
    return {"projectid": known_id("project", name), "project": name, **DOMAIN}


def populate(cloud: Cloud, basic_network: str | None = None) -> None:
    """Fill an empty cloud. `basic_network` replaces the addresses of the Basic zone, for real machines."""
    cloud.add("domain", {"id": DOMAIN["domainid"], "name": "ROOT", "path": "ROOT", "level": 0, "haschild": False})
    for name in PROJECTS:
        cloud.add("project", {"id": known_id("project", name), "name": name, "state": "Active", **DOMAIN})
    for name, (kind, groups) in ZONES.items():
        row = {"id": known_id("zone", name), "name": name, "networktype": kind, "securitygroupsenabled": groups}
        cloud.add("zone", {**row, "allocationstate": "Enabled", "localstorageenabled": False, "type": "Core"})
        # A template that every zone has is listed once for each, under one id.
        for template in TEMPLATES:
            zone = {"zoneid": row["id"], "zonename": name}
            cloud.add(
                "template",
                {
                    "id": known_id("template", template),
                    "name": template,
                    "displaytext": f"{template} (64-bit)",
                    "isready": True,
                    "isfeatured": True,
                    "ispublic": True,
                    "arch": "x86_64",
                    **owner_of("system"),
                    "passwordenabled": False,
                    "size": 2 * 1024**3,
                    "ostypename": template,
                    "created": now(),
                    **zone,
                },
            )
    for name, (cpus, speed, memory) in OFFERINGS.items():
        row = {"id": known_id("offering", name), "name": name, "displaytext": f"{name}, {memory} MB"}
        cloud.add("offering", {**row, "cpunumber": cpus, "cpuspeed": speed, "memory": memory, "iscustomized": False})
    for name, fields in CUSTOM.items():
        row = {"id": known_id("offering", name), "name": name, "displaytext": name, "iscustomized": True}
        cloud.add("offering", {**row, **fields})
    for name, fields in DISKS.items():
        cloud.add("diskoffering", {"id": known_id("diskoffering", name), "name": name, "displaytext": name, **fields})
    for name in ("default_deny", "default_allow"):
        cloud.add("acllist", {"id": known_id("acllist", name), "name": name, "description": "Default Network ACL"})
    for name in VPCS:
        where = {"zoneid": known_id("zone", "advanced"), "zonename": "advanced"}
        cloud.add("vpc", {"id": known_id("vpc", name), "name": name, **where, **owner_of("alice")})
    for name, (zone, kind, network, *more) in NETWORKS.items():
        network = basic_network if name in ("guest-basic", "cluster") and basic_network else network
        row = {"id": known_id("network", name), "name": name, "displaytext": name, "type": kind, "traffictype": "Guest"}
        row.update(zoneid=known_id("zone", zone), zonename=zone, state="Implemented", **DOMAIN)
        if network:
            parsed = ipaddress.ip_network(network)
            row.update(cidr=network, gateway=str(parsed[1]), netmask=str(parsed.netmask))
        if kind != "Shared":
            row["account"] = "alice"
        for fields in more:
            if "vpc" in fields:
                row.update(vpcid=known_id("vpc", fields["vpc"]), vpcname=fields["vpc"])
                row.update(aclid=known_id("acllist", fields["acl"]), aclname=fields["acl"])
            else:
                row.update(fields)
        cloud.add("network", row)
    for user in USERS:
        add_default_group(cloud, owner_of(user.account))


def add_default_group(cloud: Cloud, owner: dict) -> None:
    row = {"id": known_id("securitygroup", owner.get("account") or owner["project"]), "name": "default", **owner}
    cloud.add(
        "securitygroup",
        {**row, "description": "Default Security Group", "ingressrule": [], "egressrule": [], "tags": []},
    )


def add_users(cloud: Cloud) -> None:
    cloud.users.update({user.key: user for user in USERS})
