# SPDX-License-Identifier: GPL-3.0-or-later
"""Inventories as people write them: what they differ in, and how each is written down."""

from __future__ import annotations

import json
from pathlib import Path
from typing import NamedTuple

import yaml

PASSWORD = "open sesame"
GROUPS = ("zookeeper", "mesos_master", "mesos_slave", "aurora_scheduler", "devtools")
# Machine to its components.
PLACES = {
    "one machine": {"one": GROUPS},
    "three of each": dict.fromkeys(["one", "two", "three"], (*GROUPS, "cluster_balancer")),
    "a machine for each": dict(zip(["zk1", "master1", "agent1", "aurora1", "tools1"], zip(GROUPS), strict=False)),
    "some together": {"one": GROUPS[:2] + GROUPS[3:4], "two": GROUPS[2:3] + GROUPS[4:]},
    "agents of other people's masters": {"agent1": GROUPS[2:3], "agent2": GROUPS[2:3]},
    "only ZooKeeper": dict.fromkeys(["zk1", "zk2", "zk3"], GROUPS[:1]),
}


class Layout(NamedTuple):
    """One inventory; each field is something in which they differ, and its first value the usual one."""

    places: str = "a machine for each"
    source: str = "yaml"
    python: str = "not named"
    names: str = "addresses"
    user: str = "root"
    localhost: str = "not listed"
    above: str = "no other group"
    facts: str = "no cache"
    injection: str = "facts are variables"
    strategy: str = "linear"
    security: str = "none"
    state: str = "runs"

    def __str__(self) -> str:
        return ", ".join(value for value, usual in zip(self, Layout(), strict=False) if value != usual) or "the usual"

    @property
    def whole(self) -> bool:
        return self.places in list(PLACES)[:4]


CHOICES = Layout(
    places=[*PLACES],
    source=["yaml", "ini", "program"],
    python=["not named", "auto", "named"],
    names=["addresses", "DNS names"],
    user=["root", "sudo with a password"],
    localhost=["not listed", "localhost listed"],
    above=["no other group", "a group above ours"],
    facts=["no cache", "fact cache"],
    injection=["facts are variables", "facts are no variables"],
    strategy=["linear", "free"],
    security=["none", "authentication", "tls"],
    state=["runs", "first run"],
)


def addresses(layout: Layout) -> dict[str, str]:
    return {name: f"192.0.2.{number}" for number, name in enumerate(PLACES[layout.places], start=1)}


def inventory(layout: Layout) -> dict[str, dict]:
    """Return groups with hosts, vars and children, as a YAML inventory has them."""
    hosts = {}
    for number, (name, address) in enumerate(addresses(layout).items(), start=1):
        # A DNS name is where Ansible connects to, too.
        host = (
            {"cluster_address": address, "ansible_host": f"{name}.example.org"}
            if layout.names == "DNS names"
            else {"ansible_host": address}
        )
        hosts[name] = {**host, **({"zookeeper_id": number} if "zookeeper" in PLACES[layout.places][name] else {})}
    variables: dict[str, object] = {"aurora_cluster_security": layout.security}
    if layout.python != "not named":
        variables["ansible_python_interpreter"] = "auto" if layout.python == "auto" else "/usr/bin/python3"
    if layout.user == "root":
        variables["ansible_user"] = "root"
    else:
        variables.update(ansible_user="admin", ansible_become_password=PASSWORD)
    if layout.places.startswith("agents"):
        variables["mesos_slave_master"] = "zk://192.0.2.200:2181/mesos"
    if layout.state == "first run":  # what is not there is not waited for
        variables.update({f"{group}_health_timeout": 3 for group in GROUPS})
    groups: dict[str, dict] = {
        "all": {"vars": {"aurora_cluster_name": "example"}},
        "aurora_cluster": {"vars": variables, "children": {}},
    }
    if layout.places == "three of each":
        variables["cluster_balancer_routes"] = {"shop.example.org": "www-data/prod/shop"}
    for group in (*GROUPS, "cluster_balancer"):
        if found := {name: hosts[name] for name, components in PLACES[layout.places].items() if group in components}:
            groups["aurora_cluster"]["children"][group] = None
            groups[group] = {"hosts": found}
    if layout.above != "no other group":
        groups["production"] = {"children": {"aurora_cluster": None}, "vars": {"rack": "r1"}}
    if layout.localhost != "not listed":
        groups["ungrouped"] = {"hosts": {"localhost": {"hosts_manage_controller": True}}}
    return groups


def ini(groups: dict[str, dict]) -> str:
    lines = []
    for group, parts in groups.items():
        for part, entries in parts.items():
            lines.append(f"\n[{group}]" if part == "hosts" else f"\n[{group}:{part}]")
            for name, value in entries.items():
                if part == "vars":
                    lines.append(f"{name}={json.dumps(value)}")
                else:
                    lines.append(
                        " ".join([name, *(f"{key}={json.dumps(said)}" for key, said in (value or {}).items())])
                    )
    return "\n".join(lines) + "\n"


def program(groups: dict[str, dict]) -> str:
    """Return a program that prints the inventory, as Ansible asks a dynamic source."""
    said: dict[str, dict] = {"_meta": {"hostvars": {}}}
    for group, parts in groups.items():
        said["_meta"]["hostvars"].update(parts.get("hosts", {}))
        said[group] = {part: entries if part == "vars" else list(entries) for part, entries in parts.items()}
    return f"#!/bin/sh\ncat <<'END'\n{json.dumps(said)}\nEND\n"


def write(layout: Layout, directory: Path) -> Path:
    """Write the inventory and return its file."""
    groups = inventory(layout)
    names = {"yaml": "inventory.yml", "ini": "inventory.ini", "program": "inventory.sh"}
    text = {"yaml": yaml.safe_dump, "ini": ini, "program": program}[layout.source](groups)
    path = directory / names[layout.source]
    path.write_text(text)
    path.chmod(0o755 if layout.source == "program" else 0o644)
    return path
