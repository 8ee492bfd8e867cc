# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Convert an expanded row of list-instances to the facts of a host, without further requests."""

from __future__ import annotations

from ansible_collections.aurora.cluster.plugins.module_utils._clouds.hosts import OddMachine, address
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.rows import integer, names, rows, text
from ansible_collections.aurora.cluster.plugins.module_utils._exoscale.rows import labels_of, reference

MIB = 1024**2


def _card(network):
    return {
        "network": text(network.get("name")),
        "network_id": text(network.get("id")),
        "mac_address": text(network.get("mac-address")),
        "ipv4": address(network.get("ip"), 4),
        "ipv6": None,
        "is_default": False,
    }


def facts(row):
    """Return the facts of a machine. All keys are always present; None, an empty list or an empty map means unknown."""
    if not isinstance(row, dict):
        raise OddMachine(f"the machine list contains an invalid entry of type {type(row).__name__}")
    template, kind = reference(row, "template"), reference(row, "instance-type")
    public = address(row.get("public-ip"), 4)
    default = {
        "network": None,
        "network_id": None,
        "mac_address": text(row.get("mac-address")),
        "ipv4": public,
        "ipv6": address(row.get("ipv6-address"), 6),
        "is_default": True,
    }
    memory = integer(kind.get("memory"))
    keys = rows(row.get("ssh-keys")) or rows(row.get("ssh-key"))
    return {
        "id": text(row.get("id")),
        "name": text(row.get("name")),
        "state": (text(row.get("state")) or "unknown").lower(),
        "created": text(row.get("created-at")),
        "zone": text(row.get("zone")),
        "template": text(template.get("name")),
        "template_id": text(template.get("id")),
        "default_user": text(template.get("default-user")),
        "offering": f"{kind['family']}.{kind['size']}" if kind.get("family") and kind.get("size") else None,
        "offering_id": text(kind.get("id")),
        "cpus": integer(kind.get("cpus")),
        "memory_mb": memory // MIB if memory else None,
        "key_pairs": names(keys),
        "tags": labels_of(row),
        "security_groups": names(row.get("security-groups")),
        "manager": text(reference(row, "manager").get("type")),
        "nics": [default, *(_card(network) for network in rows(row.get("private-networks")))],
        "default_ipv4": public,
        "default_ipv6": default["ipv6"],
        "public_ip": public,
    }
