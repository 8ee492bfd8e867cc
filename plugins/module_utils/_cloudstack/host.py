# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""From a row of listVirtualMachines to a host of the inventory, without a look at anything else."""

from __future__ import annotations

from ansible_collections.aurora.cluster.plugins.module_utils._clouds.hosts import OddMachine, address
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.rows import boolean, integer, names, rows, text
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.names import read_name
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.rows import key_pairs, tags


def _nic(row):
    return {
        "id": text(row.get("id")),
        "network": text(row.get("networkname")),
        "network_id": text(row.get("networkid")),
        "type": text(row.get("type")),
        "mac_address": text(row.get("macaddress")),
        "ipv4": address(row.get("ipaddress"), 4),
        "ipv6": address(row.get("ip6address"), 6),
        "netmask": text(row.get("netmask")),
        "gateway": text(row.get("gateway")),
        "public_ip": address(row.get("publicip")),
        "secondary_ips": [ip for ip in (address(one.get("ipaddress")) for one in rows(row.get("secondaryip"))) if ip],
        "vpc": text(row.get("vpcname")),
        "is_default": boolean(row.get("isdefault")) is True,
    }


def _forward(rule):
    return {
        "address": address(rule.get("ipaddress")),
        "protocol": (text(rule.get("protocol")) or "").lower(),
        "public_port": integer(rule.get("publicport")),
        "public_end_port": integer(rule.get("publicendport") or rule.get("publicport")),
        "private_port": integer(rule.get("privateport")),
        "private_end_port": integer(rule.get("privateendport") or rule.get("privateport")),
    }


def facts(row, forwards=()):
    """What is known of a machine. `forwards` are the port forwarding rules of this machine.

    All keys are always there; None, an empty list or map stand for unknown.
    """
    if not isinstance(row, dict):
        raise OddMachine(f"the machine list contains an invalid entry of type {type(row).__name__}")
    nics = [_nic(nic) for nic in rows(row.get("nic"))]
    # Old servers mark no card as the default one. Their first is, or the first that has an address.
    default = next((nic for nic in nics if nic["is_default"]), None)
    default = default or next((nic for nic in nics if nic["ipv4"]), nics[0] if nics else {})
    rules = [_forward(rule) for rule in forwards if (text(rule.get("state")) or "active").lower() == "active"]
    result = {
        name: text(row.get(field))
        for name, field in {
            "id": "id",
            "name": "name",
            "displayname": "displayname",
            "created": "created",
            "account": "account",
            "project": "project",
            "project_id": "projectid",
            "domain": "domain",
            "domain_id": "domainid",
            "domain_path": "domainpath",
            "zone": "zonename",
            "zone_id": "zoneid",
            "template": "templatename",
            "template_id": "templateid",
            "iso": "isoname",
            "service_offering": "serviceofferingname",
            "service_offering_id": "serviceofferingid",
            "disk_offering": "diskofferingname",
            "disk_offering_id": "diskofferingid",
            "os": "osdisplayname",
            "hypervisor": "hypervisor",
            # To administrators only. It is the hypervisor's name and not the machine's.
            "hypervisor_host": "hostname",
            "instance_name": "instancename",
            "instance_group": "group",
        }.items()
    }
    result.update(
        name=read_name(row),
        state=(text(row.get("state")) or "unknown").lower(),
        cpus=integer(row.get("cpunumber")),
        cpu_mhz=integer(row.get("cpuspeed")),
        memory_mb=integer(row.get("memory")),
        ha_enabled=boolean(row.get("haenable")),
        key_pairs=key_pairs(row),
        tags=dict(sorted(tags(row).items())),
        security_groups=names(row.get("securitygroup")),
        affinity_groups=names(row.get("affinitygroup")),
        nics=nics,
        default_network=default.get("network"),
        default_ipv4=default.get("ipv4"),
        default_ipv6=default.get("ipv6"),
        public_ip=address(row.get("publicip")) or next((nic["public_ip"] for nic in nics if nic["public_ip"]), None),
        port_forwards=sorted(rules, key=lambda rule: (str(rule["address"]), rule["public_port"] or 0)),
    )
    return result
