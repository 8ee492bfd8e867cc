# SPDX-License-Identifier: GPL-3.0-or-later
"""Commands for what lies between a network and the world: public addresses, forwarded ports, firewalls, ACLs of VPCs."""

from __future__ import annotations

import ipaddress

from .cloud import ApiError
from .commands import OWNER_FIELDS, Request, command, filtered, may_see, owned_rows, show

EVERYBODY = "0.0.0.0/0"
OF_A_RULE = ("id", "ipaddressid", "networkid")


def owned(request: Request, kind: str, name: str = "id") -> dict:
    """Return the row whose id a parameter holds, if it is the user's or a project's of the user."""
    row = request.cloud.by_id(kind, request.need(name))
    if row is None or not may_see(request.user, row):
        raise ApiError(431, f"Unable to find {kind} by id {request.params[name]}", 4350)
    return row


def owner_of_row(row: dict) -> dict:
    return {key: row[key] for key in OWNER_FIELDS if key in row}


def job(request: Request, kind: str, row: dict, key: str, more=lambda: None) -> tuple:
    """Keep a new row, which is there when its job has ended; more completes it then."""
    cloud = request.cloud

    def finish() -> dict:
        with cloud.lock:
            more()
            cloud.add(kind, row)
            return {key: show(key, row)}

    row.setdefault("id", cloud.new_id())
    return {"id": row["id"]}, None, finish, lambda: None


def removal(request: Request, kind: str, row: dict, more=lambda: None) -> tuple:
    cloud = request.cloud

    def finish() -> dict:
        with cloud.lock:
            more()
            if row in cloud.rows[kind]:
                cloud.rows[kind].remove(row)
            return {"success": True}

    return {}, None, finish, lambda: None


def ports_of(request: Request) -> dict:
    protocol = request.need("protocol").lower()
    first, last = request.number("startport"), request.number("endport")
    if protocol not in ("tcp", "udp"):
        return {"protocol": protocol}
    if first is None or not 1 <= first <= (last or first) <= 65535:
        raise ApiError(431, f"Invalid port range: {first}-{last}", 4350)
    return {"protocol": protocol, "startport": first, "endport": last or first}


def networks_of(request: Request, default: str) -> str:
    """Return the networks of a rule as the API shows them."""
    cidrs = request.names("cidrlist") or [default]
    for cidr in cidrs:
        try:
            ipaddress.ip_network(cidr)
        except ValueError:
            raise ApiError(431, f"Invalid cidr {cidr}", 4350) from None
    return ",".join(cidrs)


def overlap(one: dict, other: dict) -> bool:
    if one["protocol"] != other["protocol"] or not set(one["cidrlist"].split(",")) & set(other["cidrlist"].split(",")):
        return False
    return "startport" not in one or (one["startport"] <= other["endport"] and other["startport"] <= one["endport"])


# Addresses


@command("listPublicIpAddresses", "list", "publicipaddress")
def list_addresses(request: Request) -> list[dict]:
    rows = owned_rows(request, "publicipaddress")
    return filtered(request, rows, ("ipaddress", "zoneid", "associatednetworkid", "vpcid", "isstaticnat"))


@command("associateIpAddress", "job")
def acquire(request: Request) -> tuple:
    cloud = request.cloud
    if ("networkid" in request.params) == ("vpcid" in request.params):
        raise ApiError(431, "Either networkId or vpcId has to be given", 4350)
    row = {"issourcenat": False, "isstaticnat": False, "state": "Allocated", "tags": [], **request.owner()}
    if "vpcid" in request.params:
        vpc = owned(request, "vpc", "vpcid")
        row.update(vpcid=vpc["id"], vpcname=vpc["name"], zoneid=vpc["zoneid"])
    else:
        network = owned(request, "network", "networkid")
        if network["type"] != "Isolated" or "vpcid" in network:
            raise ApiError(431, "Ip address can be associated to the network of type Isolated only", 4350)
        row.update(associatednetworkid=network["id"], associatednetworkname=network["name"], zoneid=network["zoneid"])
    place = vpc if "vpcid" in request.params else network
    row["issourcenat"] = place.pop("_fresh", False)

    def choose() -> None:
        taken = {address["ipaddress"] for address in cloud.rows["publicipaddress"]}
        free = (str(one) for one in ipaddress.ip_network(cloud.public_network).hosts() if str(one) not in taken)
        row["ipaddress"] = next(free)

    # Not before: several are acquired at a time.
    return job(request, "publicipaddress", row, "ipaddress", choose)


def forget_rules(cloud, address: dict) -> None:
    for kind in ("portforwardingrule", "firewallrule"):
        cloud.rows[kind] = [row for row in cloud.rows[kind] if row["ipaddressid"] != address["id"]]
    for machine in cloud.rows["machine"]:
        if machine.get("publicipid") == address["id"]:
            del machine["publicip"], machine["publicipid"]


@command("disassociateIpAddress", "job")
def release(request: Request) -> tuple:
    row = owned(request, "publicipaddress")
    refusal = ApiError(431, f"Can't release source NAT address {row['ipaddress']}", 4350)
    if row["issourcenat"] and "vpcid" not in row:
        raise refusal

    def forget() -> None:
        if row["issourcenat"]:
            raise refusal
        forget_rules(request.cloud, row)

    return removal(request, "publicipaddress", row, forget)


@command("enableStaticNat")
def enable_static_nat(request: Request) -> dict:
    address, machine = owned(request, "publicipaddress", "ipaddressid"), owned(request, "machine", "virtualmachineid")
    if address["issourcenat"]:
        text = f"Can't enable static, ip address {address['ipaddress']} is a sourceNat ip address"
        raise ApiError(431, text, 4350)
    if any(row["ipaddressid"] == address["id"] for row in request.cloud.rows["portforwardingrule"]):
        raise ApiError(537, "Failed to enable static nat: the address has port forwarding rules", 4350)
    if address["isstaticnat"] or "publicip" in machine:
        raise ApiError(431, "Static nat is enabled already", 4350)
    check_place(request, address, machine)
    address.update(isstaticnat=True, virtualmachineid=machine["id"], virtualmachinename=machine["name"])
    machine.update(publicip=address["ipaddress"], publicipid=address["id"])
    return {"success": True}


def check_place(request: Request, address: dict, machine: dict) -> dict:
    """Return the network by which an address leads to a machine."""
    ids = [card["networkid"] for card in machine["nic"]]
    if "vpcid" in address:
        network = owned(request, "network", "networkid")
        if network.get("vpcid") != address["vpcid"]:
            raise ApiError(431, "The network is no tier of the address's VPC", 4350)
    else:
        network = request.cloud.by_id("network", address["associatednetworkid"])
    if network["id"] not in ids:
        raise ApiError(431, f"Vm doesn't belong to the network {network['name']}", 4350)
    return network


# Forwarded ports


def forwarded_ports(rule: dict) -> range:
    return range(int(rule["publicport"]), int(rule.get("publicendport") or rule["publicport"]) + 1)


@command("listPortForwardingRules", "list", "portforwardingrule")
def list_forwardings(request: Request) -> list[dict]:
    return filtered(request, owned_rows(request, "portforwardingrule"), ("ipaddressid", "networkid"))


@command("createPortForwardingRule", "job")
def forward(request: Request) -> tuple:
    cloud = request.cloud
    address, machine = owned(request, "publicipaddress", "ipaddressid"), owned(request, "machine", "virtualmachineid")
    network = check_place(request, address, machine)
    if address["isstaticnat"]:
        raise ApiError(537, "The address has static nat", 4350)
    ports = {name: str(request.number(name)) for name in ("publicport", "privateport")}
    for side in ("public", "private"):
        ports[f"{side}endport"] = request.get(f"{side}endport") or ports[f"{side}port"]
    others = [row for row in cloud.rows["portforwardingrule"] if row["ipaddressid"] == address["id"]]
    if any(row["networkid"] != network["id"] for row in others):
        raise ApiError(431, "The address is associated with another tier", 4350)
    if any({*forwarded_ports(ports)} & {*forwarded_ports(row)} for row in others):
        raise ApiError(537, f"The range specified, {ports['publicport']}, conflicts with rule", 4360)
    row = {
        "protocol": request.need("protocol").lower(),
        **ports,
        "ipaddressid": address["id"],
        "ipaddress": address["ipaddress"],
        "virtualmachineid": machine["id"],
        "virtualmachinename": machine["name"],
        "networkid": network["id"],
        "state": "Active",
        "tags": [],
        **owner_of_row(address),
    }
    # Without a word the API opens the firewall to everybody.
    if "vpcid" not in address and request.params.get("openfirewall", "true").lower() == "true":
        first = int(ports["publicport"])
        opened = {"protocol": row["protocol"], "startport": first, "endport": first, "cidrlist": EVERYBODY}
        cloud.add("firewallrule", firewall_row(address, opened))
    return job(request, "portforwardingrule", row, "portforwardingrule")


@command("deletePortForwardingRule", "job")
def unforward(request: Request) -> tuple:
    return removal(request, "portforwardingrule", owned(request, "portforwardingrule"))


# Firewalls of isolated networks


def firewall_row(address: dict, rule: dict) -> dict:
    where = {"ipaddressid": address["id"], "ipaddress": address["ipaddress"]}
    return {**rule, **where, "state": "Active", "tags": [], **owner_of_row(address)}


@command("listFirewallRules", "list", "firewallrule")
def list_firewall(request: Request) -> list[dict]:
    return filtered(request, owned_rows(request, "firewallrule"), OF_A_RULE)


@command("createFirewallRule", "job")
def allow(request: Request) -> tuple:
    address = owned(request, "publicipaddress", "ipaddressid")
    if "vpcid" in address:
        raise ApiError(431, "Firewall rules are not supported for addresses of a VPC", 4350)
    rule = {**ports_of(request), "cidrlist": networks_of(request, EVERYBODY)}
    others = [row for row in request.cloud.rows["firewallrule"] if row["ipaddressid"] == address["id"]]
    if any(overlap(rule, row) for row in others):
        raise ApiError(537, "The range specified conflicts with a rule", 4360)
    return job(request, "firewallrule", firewall_row(address, rule), "firewallrule")


@command("deleteFirewallRule", "job")
def forbid(request: Request) -> tuple:
    return removal(request, "firewallrule", owned(request, "firewallrule"))


@command("listEgressFirewallRules", "list", "firewallrule")
def list_egress(request: Request) -> list[dict]:
    return filtered(request, owned_rows(request, "egressrule"), OF_A_RULE)


@command("createEgressFirewallRule", "job")
def let_out(request: Request) -> tuple:
    network = owned(request, "network", "networkid")
    if network["type"] != "Isolated" or "vpcid" in network:
        raise ApiError(431, "Egress rules are for isolated networks outside of VPCs", 4350)
    rule = {**ports_of(request), "cidrlist": networks_of(request, network["cidr"])}
    rule["destcidrlist"] = request.get("destcidrlist") or ""
    others = [row for row in request.cloud.rows["egressrule"] if row["networkid"] == network["id"]]
    if any(overlap(rule, row) and rule["destcidrlist"] == row.get("destcidrlist", "") for row in others):
        raise ApiError(537, "The range specified conflicts with a rule", 4360)
    row = {**rule, "networkid": network["id"], "state": "Active", "tags": [], **owner_of_row(network)}
    return job(request, "egressrule", row, "firewallrule")


@command("deleteEgressFirewallRule", "job")
def shut_in(request: Request) -> tuple:
    return removal(request, "egressrule", owned(request, "egressrule"))


# VPCs


@command("listVPCs", "list", "vpc")
def list_vpcs(request: Request) -> list[dict]:
    return filtered(request, owned_rows(request, "vpc"), ("name", "zoneid"))


@command("listNetworkACLLists", "list", "networkacllist")
def list_acl_lists(request: Request) -> list[dict]:
    rows = [row for row in request.cloud.rows["acllist"] if may_see(request.user, row)]
    if vpc := request.get("vpcid"):
        rows = [row for row in rows if row.get("vpcid") in (vpc, None)]
    return filtered(request, rows, ("name",))


@command("createNetworkACLList", "job")
def make_acl_list(request: Request) -> tuple:
    vpc = owned(request, "vpc", "vpcid")
    row = {"name": request.need("name"), "description": request.get("description") or "", "vpcid": vpc["id"]}
    return job(request, "acllist", {**row, **owner_of_row(vpc)}, "networkacllist")


@command("deleteNetworkACLList", "job")
def remove_acl_list(request: Request) -> tuple:
    row = owned(request, "acllist")
    if any(network.get("aclid") == row["id"] for network in request.cloud.rows["network"]):
        raise ApiError(536, "ACL is associated with networks, can not remove", 4360)

    def forget() -> None:
        cloud = request.cloud
        cloud.rows["acl"] = [rule for rule in cloud.rows["acl"] if rule["aclid"] != row["id"]]

    return removal(request, "acllist", changeable(row), forget)


def changeable(row: dict) -> dict:
    if "vpcid" not in row:
        raise ApiError(431, "Default ACL cannot be changed", 4350)
    return row


@command("replaceNetworkACLList", "job")
def guard(request: Request) -> tuple:
    cloud, acl, network = request.cloud, owned(request, "acllist", "aclid"), owned(request, "network", "networkid")
    if acl.get("vpcid", network.get("vpcid")) != network.get("vpcid") or "vpcid" not in network:
        raise ApiError(431, "private network: the ACL and the network are not in one VPC", 4350)

    def finish() -> dict:
        with cloud.lock:
            network.update(aclid=acl["id"], aclname=acl["name"])
            return {"success": True}

    return {}, None, finish, lambda: None


@command("listNetworkACLs", "list", "networkacl")
def list_acls(request: Request) -> list[dict]:
    return filtered(request, request.cloud.rows["acl"], ("aclid", "traffictype"))


@command("createNetworkACL", "job")
def allow_in_tier(request: Request) -> tuple:
    acl = changeable(owned(request, "acllist", "aclid"))
    rule = {**ports_of(request), "cidrlist": networks_of(request, EVERYBODY)}
    numbers = [row["number"] for row in request.cloud.rows["acl"] if row["aclid"] == acl["id"]]
    row = {
        # The API shows ports as texts here.
        **{name: str(value) for name, value in rule.items()},
        "aclid": acl["id"],
        "aclname": acl["name"],
        "traffictype": (request.get("traffictype") or "ingress").capitalize(),
        "action": (request.get("action") or "allow").capitalize(),
        "number": max(numbers, default=0) + 1,
        "state": "Active",
        "tags": [],
        **owner_of_row(acl),
    }
    return job(request, "acl", row, "networkacl")


@command("deleteNetworkACL", "job")
def forbid_in_tier(request: Request) -> tuple:
    return removal(request, "acl", owned(request, "acl"))
