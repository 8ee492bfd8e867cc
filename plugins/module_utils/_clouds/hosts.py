# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""From what is known of a machine to a host of the inventory: its name, its addresses, its groups.

What a cloud knows of a machine is a map, its facts, which become variables. Read here are

id, name, displayname             texts or None
state                             a text; unknown if the cloud does not tell it
tags                              a map of texts
default_ipv4, public_ip           texts or None
nics                              a list of maps with network, network_id, ipv4, ipv6 (texts or None) and is_default
port_forwards                     a list of maps with address, protocol, public_port, public_end_port, private_port and
                                  private_end_port; may be left out
default_user                      the user that a new machine lets in, a text or None; may be left out
"""

from __future__ import annotations

import ipaddress
import itertools
import re
from typing import NamedTuple

# Between the groups of a machine in its tag. Not every cloud takes a comma there.
BETWEEN_GROUPS = re.compile(r"[\s,;+]+")
# An inventory name that is a plain word for patterns, files and shells.
NAME = re.compile(r"\w(?:[\w.-]*\w)?")
# These would change what the words mean in a playbook.
RESERVED_NAMES = {"all", "ungrouped", "localhost", "127.0.0.1", "::1"}
SSH_PORT = 22


class OddMachine(ValueError):
    """A row that no host can be made of."""


class Host(NamedTuple):
    id: str
    name: str
    variables: dict
    roles: list
    warnings: list


def address(value, version=None):
    """`value` as an address, None if it is none. What ssh is given as a host must not be able to be an option."""
    if value is None:
        return None
    text = str(value).strip()
    try:
        found = ipaddress.ip_address(text)
    except ValueError:
        return None
    # Behind a percent sign comes the name of a card, for which any text is taken.
    usable = version in (None, found.version) and not found.is_unspecified and "%" not in text
    return str(found) if usable else None


def _forwarded(machine, port):
    """Address and port from which `port` of the machine is reached, by the first rule that covers it."""
    for rule in machine.get("port_forwards") or []:
        ports = [rule[key] for key in ("public_port", "public_end_port", "private_port", "private_end_port")]
        if rule["address"] and rule["protocol"] == "tcp" and None not in ports and ports[2] <= port <= ports[3]:
            return rule["address"], ports[0] + port - ports[2]
    return None, None


def _of_network(machine, wanted, family):
    cards = [nic for nic in machine["nics"] if not wanted or wanted in (nic["network"], nic["network_id"])]
    cards.sort(key=lambda nic: not nic["is_default"])
    return next((nic[family] for nic in cards if nic[family]), None), None


def _private(machine):
    return next((nic["ipv4"] for nic in machine["nics"] if nic["ipv4"] and not nic["is_default"]), None), None


ADDRESSES = {
    "default": lambda machine, wanted: (machine["default_ipv4"], None),
    "public": lambda machine, wanted: (machine["public_ip"], None),
    "private": lambda machine, wanted: _private(machine),
    "port_forward": lambda machine, wanted: _forwarded(machine, int(wanted or SSH_PORT)),
    "network": lambda machine, wanted: _of_network(machine, wanted, "ipv4"),
    "ipv6": lambda machine, wanted: _of_network(machine, wanted, "ipv6"),
}
NAMES = {
    "name": lambda machine, wanted: machine["name"],
    "displayname": lambda machine, wanted: machine["displayname"],
    "id": lambda machine, wanted: machine["id"],
    "tag": lambda machine, wanted: machine["tags"].get(wanted),
}
# What follows the colon, where something does.
VALUES = {"network": ":NETWORK", "tag": ":KEY", "ipv6": "[:NETWORK]", "port_forward": "[:PORT]"}


def check_preferences(option, preferences, known):
    """Complain about a preference nobody knows."""
    forms = ", ".join(f"{name}{VALUES.get(name, '')}" for name in known)
    if not preferences:
        raise ValueError(f"`{option}` must not be empty. Valid entries: {forms}.")
    for preference in preferences:
        kind, colon, value = str(preference).partition(":")
        form = VALUES.get(kind, "")
        fits = kind in known and bool(value) == bool(colon) and (form if colon else not form.startswith(":"))
        if fits and kind == "port_forward" and colon:
            fits = value.isdigit() and 0 < int(value) < 65536
        if not fits:
            raise ValueError(f"`{option}` has an invalid entry {preference!r}. Valid entries: {forms}.")


def choose_address(machine, preferences):
    """The first address, and the port if it is not the usual one, that any of the preferences gives."""
    for preference in preferences:
        kind, _colon, wanted = str(preference).partition(":")
        found, port = ADDRESSES[kind](machine, wanted)
        if found:
            return found, port
    return None, None


def choose_name(machine, preferences):
    for preference in [*preferences, "id"]:
        kind, _colon, wanted = str(preference).partition(":")
        name = NAMES[kind](machine, wanted)
        if name and NAME.fullmatch(name) and name.lower() not in RESERVED_NAMES and len(name) < 254:
            return name
    return None


def roles_of(value, reserved):
    """The groups a tag's value names, several separated by commas, plus signs or blanks, and the words that cannot be groups."""
    words = [word for word in BETWEEN_GROUPS.split(value) if word]
    # A tag says mesos-master where a group is called mesos_master.
    groups = {word: re.sub(r"\W", "_", word) for word in words}
    bad = [word for word, group in groups.items() if not group.isidentifier() or group in reserved]
    return list(dict.fromkeys(group for word, group in groups.items() if word not in bad)), bad


def host_from_facts(
    machine, *, hostnames, ansible_host, cluster_address, prefix, role_tag, reserved=("all", "ungrouped")
):
    """The host that `machine`, a map of facts, is by the preferences given. Raises OddMachine."""
    called = repr(machine["name"]) if machine["name"] else "<unnamed>"
    label = f"machine {called} ({machine['id'] or 'no ID'})"
    name = choose_name(machine, hostnames)
    if name is None:
        raise OddMachine(f"{label} has no usable host name (tried {', '.join(map(str, hostnames))} and the machine ID)")
    variables = {f"{prefix}{key}": value for key, value in machine.items()}
    reach, port = choose_address(machine, ansible_host)
    peers, _port = choose_address(machine, cluster_address)
    if reach:
        variables["ansible_host"] = reach
    if port:
        variables["ansible_port"] = port
    if machine.get("default_user"):
        variables["ansible_user"] = machine["default_user"]
    if peers:
        variables["cluster_address"] = peers
    roles, bad = roles_of(machine["tags"].get(role_tag, ""), reserved)
    missing = [option for option, found in (("ansible_host", reach), ("cluster_address", peers)) if not found]
    odd = [f"no address for {' and '.join(missing)}"] if missing else []
    odd += ["an unknown state"] if machine.get("state") == "unknown" else []
    odd += [f"an invalid group name {word!r} in its {role_tag} tag" for word in bad]
    return Host(machine["id"] or "", name, variables, roles, [f"{label} has {' and '.join(odd)}"] if odd else [])


def distinct(hosts):
    """`hosts` with names that are their own, and the names that had several.

    All machines of a name get their id behind it, so that no name depends on which of them is listed first. No two are
    ever one host, whatever their ids.
    """
    by_name = {}
    for host in hosts:
        by_name.setdefault(host.name, []).append(host)
    taken, result, doubles = set(by_name), [], []
    for name, same in sorted(by_name.items()):
        if len(same) > 1:
            doubles.append(name)
            short = len({host.id[:8] for host in same}) == len(same)
            same = [_with_id(host, 8 if short else None, taken) for host in same]
        result += same
    return _numbered(result), doubles


def _with_id(host, length, taken):
    name = f"{host.name}-{host.id[:length]}"
    # Somebody may have called another machine just that.
    return host._replace(name=host.id if name in taken else name) if host.id else host


def _numbered(hosts):
    """`hosts` with numbers behind names that even ids do not tell apart, because they are missing or the same."""
    taken, used, result = {host.name for host in hosts}, set(), []
    # In an order that does not depend on which is listed first.
    for host in sorted(hosts, key=lambda host: (host.name, repr(host.variables))):
        names = itertools.chain([host.name], (f"{host.name}-{number}" for number in itertools.count(2)))
        name = next(name for name in names if name not in used and (name == host.name or name not in taken))
        used.add(name)
        result.append(host._replace(name=name))
    return result
