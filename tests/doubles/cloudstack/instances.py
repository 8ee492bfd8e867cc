# SPDX-License-Identifier: GPL-3.0-or-later
"""Commands for machines: list, deploy, start, stop, reboot, rename, resize, destroy."""

from __future__ import annotations

import ipaddress
import re
import uuid

from ..hosting import Machine
from .cloud import ApiError, Cloud, known_id, now, public
from .commands import Request, command, filtered, may_see, owned_rows
from .limits import GIB, check_limits
from .world import HOST_CPUS, owner_of, owner_project

DETAILS = set("all group nics stats secgrp tmpl servoff diskoff backoff iso volume min affgrp".split())  # noqa: SIM905 - a list of words reads better so
GET_LIMIT, POST_LIMIT = 4096, 32768


def card(network: dict, address: str | None, default: bool) -> dict:
    nic = {
        "id": str(uuid.uuid4()),
        "networkid": network["id"],
        "networkname": network["name"],
        "traffictype": "Guest",
        "type": network["type"],
        "isdefault": default,
        "macaddress": f"06:{':'.join(re.findall('..', uuid.uuid4().hex[:10]))}",
        "secondaryip": [],
    }
    nic.update({field: network[field] for field in ("vpcid", "vpcname") if field in network})
    if address:
        nic.update(ipaddress=address, netmask=network["netmask"], gateway=network["gateway"])
    return nic


def free_address(cloud: Cloud, network: dict) -> str | None:
    if "cidr" not in network:
        return None
    taken = {nic.get("ipaddress") for row in cloud.rows["machine"] for nic in row.get("nic") or []}
    taken.add(network["gateway"])
    for address in ipaddress.ip_network(network["cidr"]).hosts():
        if str(address) not in taken:
            return str(address)
    raise ApiError(533, f"Insufficient address capacity in network {network['name']}")


def give_addresses(cloud: Cloud, row: dict) -> None:
    for nic in row.get("nic") or []:  # in a Basic zone, a machine that never ran has no address yet
        network = cloud.by_id("network", nic["networkid"])
        if "ipaddress" not in nic and (address := free_address(cloud, network)):
            nic.update(ipaddress=address, netmask=network["netmask"], gateway=network["gateway"])


def new_row(cloud: Cloud, name: str, owner: dict, zone: dict, offering: dict, template: dict) -> dict:
    identifier = str(uuid.uuid4())
    return {
        "id": identifier,
        "name": name,
        "displayname": name,
        **owner,
        "created": now(),
        "state": "Stopped",
        "haenable": False,
        "zoneid": zone["id"],
        "zonename": zone["name"],
        "templateid": template["id"],
        "templatename": template["name"],
        "templatedisplaytext": template["displaytext"],
        "passwordenabled": template["passwordenabled"],
        "serviceofferingid": offering["id"],
        "serviceofferingname": offering["name"],
        **{name: offering[name] for name in ("cpunumber", "cpuspeed", "memory") if name in offering},
        "osdisplayname": template["ostypename"],
        "rootdeviceid": 0,
        "rootdevicetype": "ROOT",
        "hypervisor": "KVM",
        "details": {},
        "securitygroup": [],
        "affinitygroup": [],
        "nic": [],
        "tags": [],
        "userid": known_id("user", owner.get("account", "")),
        "username": owner.get("account", ""),
        "deleteprotection": False,
        "isdynamicallyscalable": False,
    }


def add_machine(
    cloud: Cloud,
    name: str,
    *,
    account="alice",
    project=None,
    zone="basic",
    network=None,
    address="auto",
    offering="Small",
    template="Debian 12",
    tags=None,
    **fields,
) -> dict:
    """Put a running machine there without a deployment. `fields` replace any of its row; None leaves the field out."""
    with cloud.lock:
        zone_row = cloud.by_name("zone", zone)
        default = {"basic": "guest-basic", "advanced": "cluster", "advanced-sg": "guest-sg"}[zone]
        network_row = cloud.by_name("network", network or default)
        owner = owner_project(project) if project else owner_of(account)
        row = new_row(
            cloud, name, owner, zone_row, cloud.by_name("offering", offering), cloud.by_name("template", template)
        )
        row["state"] = "Running"
        if address == "auto":
            address = free_address(cloud, network_row)
        row["nic"] = [card(network_row, address, True)]
        row["tags"] = [{"key": key, "value": value} for key, value in (tags or {}).items()]
        row.update(fields)
        row = {key: value for key, value in row.items() if value is not None}
        cloud.add("machine", row)
        return row


@command("listVirtualMachines", "list", "virtualmachine")
def list_machines(request: Request) -> list[dict]:
    details = set(request.names("details")) or {"all"}
    if unknown := details - DETAILS:
        raise ApiError(431, f"The details parameter contains a non permitted value: {', '.join(sorted(unknown))}", 4350)
    rows = owned_rows(request, "machine")
    state = request.get("state")
    if not (request.user.sees_others or request.cloud.shows_destroyed):
        rows = [row for row in rows if row.get("state") not in ("Destroyed", "Expunging")]
    if state is None:
        rows = [row for row in rows if row.get("state") != "Expunging" or request.user.sees_others]
    elif state.lower() == "present":
        rows = [row for row in rows if row.get("state") not in ("Destroyed", "Expunging")]
    else:
        rows = [row for row in rows if str(row.get("state")).lower() == state.lower()]
    if name := request.get("name"):
        rows = [row for row in rows if name.lower() in str(row.get("name", "")).lower()]
    for parameter, field, key in (
        ("networkid", "nic", "networkid"),
        ("securitygroupid", "securitygroup", "id"),
        ("affinitygroupid", "affinitygroup", "id"),
    ):
        if value := request.get(parameter):
            rows = [row for row in rows if any(item.get(key) == value for item in row.get(field) or [])]
    rows = filtered(request, rows, ("zoneid", "templateid", "serviceofferingid", "hypervisor", "domainid", "groupid"))
    hidden_fields = set()
    if "all" not in details:
        for detail, field in (
            ("nics", "nic"),
            ("secgrp", "securitygroup"),
            ("affgrp", "affinitygroup"),
            ("group", "group"),
        ):
            if detail not in details:
                hidden_fields.add(field)
    if not request.user.admin:
        hidden_fields |= {"hostname", "hostid", "instancename"}
    if not hidden_fields:
        return rows
    return [{key: value for key, value in row.items() if key not in hidden_fields} for row in rows]


def pick_networks(request: Request, zone: dict) -> list[dict]:
    cloud, wanted = request.cloud, request.names("networkids")
    in_zone = [row for row in cloud.rows["network"] if row["zoneid"] == zone["id"] and may_see(request.user, row)]
    if zone["networktype"] == "Basic":
        if wanted:
            raise ApiError(431, "Can't specify network Ids in Basic zone", 4350)
        return in_zone[:1]
    if not wanted:
        usable = [row for row in in_zone if "cidr" in row]
        if len(usable) == 1:
            return usable
        raise ApiError(
            431, "More than 1 default Isolated networks are found for account; please specify networkIds", 4350
        )
    found = [next((row for row in in_zone if row["id"] == identifier), None) for identifier in wanted]
    if None in found:
        raise ApiError(431, f"Unable to find network by id {wanted[found.index(None)]}", 4350)
    return [row for row in found if row]


def pick_groups(request: Request, zone: dict, kind: str, by_id: str, by_name: str) -> list[dict]:
    rows = owned_rows(request, kind)
    groups = []
    for parameter, field in ((by_id, "id"), (by_name, "name")):
        for value in request.names(parameter):
            row = next((row for row in rows if row[field] == value), None)
            if row is None:
                raise ApiError(431, f"Unable to find {kind} by {field} {value}", 4350)
            groups.append(row)
    if groups and kind == "securitygroup" and not zone["securitygroupsenabled"]:
        raise ApiError(431, f"Can't create vm with security groups; zone {zone['name']} does not support them", 4350)
    return groups


def hosted(row: dict) -> Machine:
    """The real machine behind an instance. Only its first card is real."""
    address = row["nic"][0].get("ipaddress", "")
    return Machine(
        row.get("_hostname", row["name"]), address, row.get("_publickey", ""), row["memory"], row["cpunumber"]
    )


def is_hosted(cloud: Cloud, row: dict) -> bool:
    """Only the machines in the network of the bridge are real."""
    network = cloud.by_id("network", row["nic"][0]["networkid"]) if cloud.hosting else None
    return bool(network and network.get("cidr") == cloud.hosting.network)


def place_on_host(cloud: Cloud, row: dict) -> None:
    if row.get("cpunumber", 0) > HOST_CPUS:
        raise ApiError(533, f"No destination found for a deployment for VM instance {row['id']}")
    give_addresses(cloud, row)
    for disk in cloud.rows["volume"]:
        if disk.get("virtualmachineid") == row["id"]:
            disk["state"] = "Ready"


def check_name(cloud: Cloud, name: str, networks: list[dict], renamed: dict | None = None) -> None:
    if not re.fullmatch(r"[A-Za-z]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?", name):
        raise ApiError(
            431,
            f"Invalid name. Vm name can contain ASCII letters 'a' through 'z', the digits '0' through '9', "
            f"and the hyphen ('-'), must be between 1 and 63 characters long: {name}",
            4350,
        )
    ids = {network["id"] for network in networks}
    for row in cloud.rows["machine"]:
        if row is not renamed and row["name"] == name and ids & {nic["networkid"] for nic in row.get("nic") or []}:
            if renamed:
                raise ApiError(530, "Internal error executing command, please contact your system administrator", 4250)
            raise ApiError(
                431,
                f"The vm with hostName {name} already exists in the network domain: "
                f"cs.cloud.internal; network={networks[0]['name']}",
                4350,
            )


def check_services(default: list[dict], wanted: object) -> None:
    """Keys and user data, if any are wanted, come by a service of the default network; one that tells no services has it."""
    for network in default if wanted else ():
        if "UserData" not in [service["name"] for service in network.get("service", [{"name": "UserData"}])]:
            raise ApiError(431, f"There is no support for UserData in the default network {network['name']}", 4350)


SIZES = {"cpunumber": "cpuNumber", "memory": "memory", "cpuspeed": "cpuSpeed"}


def size_of(request: Request, offering: dict) -> dict:
    """Return the size of a machine that its offering leaves open."""
    given = {name.lower(): value for one in request.maps("details") for name, value in one.items()}
    size = {}
    for field, detail in SIZES.items():
        if field in offering:
            if field in given:
                raise ApiError(431, f"{detail} is fixed in the service offering {offering['name']}", 4350)
            continue
        if field not in given:
            raise ApiError(431, f"Invalid cpu cores, speed or memory: {detail} is missing", 4350)
        size[field] = int(given[field])
    return size


def data_volume(request: Request) -> dict | None:
    """Return the row of the data disk that a deployment makes, if any."""
    if "diskofferingid" not in request.params:
        return None
    offering = request.row("diskoffering", "diskofferingid")
    size = request.number("size")
    if offering["iscustomized"] == (size is None):
        raise ApiError(431, "The disk offering and the size do not go together", 4350)
    gigabytes = size or offering["disksize"]
    return {"type": "DATADISK", "size": gigabytes * 1024**3, "diskofferingname": offering["name"]}


@command("deployVirtualMachine", "job")
def deploy(request: Request) -> tuple:
    cloud = request.cloud
    zone = request.row("zone", "zoneid")
    offering, template = request.row("offering", "serviceofferingid"), request.row("template", "templateid")
    networks = pick_networks(request, zone)
    groups = pick_groups(request, zone, "securitygroup", "securitygroupids", "securitygroupnames")
    affinity = pick_groups(request, zone, "affinitygroup", "affinitygroupids", "affinitygroupnames")
    user_data = request.base64("userdata", GET_LIMIT if request.method == "GET" else POST_LIMIT)
    keys = []
    for key_name in request.names("keypair") + request.names("keypairs"):
        keys += [row for row in owned_rows(request, "keypair") if row["name"] == key_name]
        if not keys or keys[-1]["name"] != key_name:
            raise ApiError(431, f"A key pair with name '{key_name}' was not found.", 4350)
    check_services(networks[:1], keys or user_data)
    size = size_of(request, offering)
    if cloud.cpu_limit is not None and {**offering, **size}["cpunumber"] > cloud.cpu_limit:
        raise ApiError(535, "Maximum amount of resources of Type = 'cpu' is exceeded: resource limit")
    volume = data_volume(request)
    address = request.get("ipaddress")
    if address and any(
        address == nic.get("ipaddress") for row in cloud.rows["machine"] for nic in row.get("nic") or []
    ):
        raise ApiError(533, f"Unable to acquire Guest IP address {address}", 4350)
    # The size in an offering replaces the requested size, without an error.
    disk = offering.get("rootdisksize") or request.number("rootdisksize")
    if disk is not None and disk * 1024**3 < template["size"]:
        raise ApiError(431, "Unable to deploy: root disk size is smaller than the template's", 4350)
    root = {"type": "ROOT", "size": disk * GIB if disk else template.get("size", 0)}
    check_limits(request, [root, volume] if volume else [root])
    name = request.get("name") or f"VM-{uuid.uuid4()}"
    check_name(cloud, name, networks)
    if error := cloud.strike("deployVirtualMachine", name, "call"):
        raise error

    row = new_row(cloud, name, request.owner(), zone, offering, template)
    row["displayname"] = request.get("displayname") or name
    if not groups and zone["securitygroupsenabled"]:
        groups = [group for group in owned_rows(request, "securitygroup") if group["name"] == "default"]
    row["securitygroup"] = [{field: group[field] for field in ("id", "name", "description")} for group in groups]
    row["affinitygroup"] = [{field: group[field] for field in ("id", "name")} for group in affinity]
    row["nic"] = [card(network, None, index == 0) for index, network in enumerate(networks)]
    if group_name := request.get("group"):
        known = [group for group in owned_rows(request, "instancegroup") if group["name"] == group_name]
        group = known[0] if known else cloud.add("instancegroup", {"name": group_name, **request.owner()})
        row.update(group=group_name, groupid=group["id"])
    if keys:
        names = ",".join(key["name"] for key in keys)
        row.update(keypairs=names, _publickey="\n".join(key["_publickey"] for key in keys))
    row.update(size)
    for disk_name, disk_fields in (("ROOT", root), ("DATA", volume)):
        if disk_fields:
            its = {"name": f"{disk_name}-{row['id']}", "virtualmachineid": row["id"], "state": "Allocated"}
            cloud.add("volume", {**its, **disk_fields, **request.owner()})
    row["_userdata"] = user_data
    row["_rootdisksize"] = disk
    row["_hostname"] = name
    cloud.add("machine", row)
    return begin_deployment(cloud, row, networks, address, request.params.get("startvm", "true").lower() != "false")


def begin_deployment(cloud: Cloud, row: dict, networks: list[dict], address: str | None, starts: bool) -> tuple:
    def finish() -> dict:
        with cloud.lock:
            if address:
                row["nic"][0].update(ipaddress=address, netmask=networks[0]["netmask"], gateway=networks[0]["gateway"])
            if cloud.by_id("zone", row["zoneid"])["networktype"] != "Basic":
                give_addresses(cloud, row)
            if not starts:
                return {"virtualmachine": public(row)}
            place_on_host(cloud, row)
            row["state"] = "Starting"
        if is_hosted(cloud, row):
            cloud.hosting.start(hosted(row))
        with cloud.lock:
            row["state"] = "Running"
            return {"virtualmachine": public(row)}

    def failed() -> None:
        if starts:
            row["state"] = "Error"
            cloud.rows["volume"] = [disk for disk in cloud.rows["volume"] if disk.get("virtualmachineid") != row["id"]]

    return {"id": row["id"]}, row["name"], finish, failed


def change_state(request: Request, allowed: tuple[str, ...], during: str, after: str, act) -> tuple:
    cloud, row = request.cloud, request.row("machine", "id")
    before = row["state"]
    if before not in allowed:
        raise ApiError(431, f"Virtual machine {row['name']} cannot do this in state {before}", 4350)
    row["state"] = during

    def finish() -> dict:
        if after == "Running":
            with cloud.lock:
                place_on_host(cloud, row)
        if is_hosted(cloud, row):
            act(row)
        with cloud.lock:
            row["state"] = after
            return {"virtualmachine": public(row)}

    def failed() -> None:
        row["state"] = before

    return {}, row["name"], finish, failed


@command("startVirtualMachine", "job")
def start(request: Request) -> tuple:
    def act(row: dict) -> None:
        request.cloud.hosting.start(hosted(row))

    def refuse() -> dict:
        raise ApiError(431, f"The virtual machine {machine['id']} ({machine['name']}) is already running")

    machine = request.row("machine", "id")
    if machine["state"] == "Running":
        return {}, machine["name"], refuse, lambda: None
    return change_state(request, ("Stopped",), "Starting", "Running", act)


@command("stopVirtualMachine", "job")
def stop(request: Request) -> tuple:
    def act(row: dict) -> None:
        request.cloud.hosting.stop(hosted(row))

    return change_state(request, ("Running",), "Stopping", "Stopped", act)


@command("rebootVirtualMachine", "job")
def reboot(request: Request) -> tuple:
    def act(row: dict) -> None:
        request.cloud.hosting.stop(hosted(row))
        request.cloud.hosting.start(hosted(row))

    return change_state(request, ("Running",), "Stopping", "Running", act)


@command("updateVirtualMachine")
def rename(request: Request) -> dict:
    cloud, row, name = request.cloud, request.row("machine", "id"), request.need("name")
    if row["state"] in ("Error", "Expunging"):
        raise ApiError(431, f"Vm with id {row['id']} is not in the right state", 4350)
    check_name(cloud, name, [cloud.by_id("network", nic["networkid"]) for nic in row.get("nic") or []], row)
    row.update(name=name, displayname=request.get("displayname") or name)
    for way in cloud.rows["portforwardingrule"] + cloud.rows["publicipaddress"]:
        if way.get("virtualmachineid") == row["id"]:
            way["virtualmachinename"] = name
    return {"virtualmachine": public(row)}


@command("changeServiceForVirtualMachine")
def change_offering(request: Request) -> dict:
    row, offering = request.row("machine", "id"), request.row("offering", "serviceofferingid")
    if row["state"] != "Stopped":
        raise ApiError(431, f"Virtual machine {row['name']} cannot do this in state {row['state']}", 4350)
    size = {**offering, **size_of(request, offering)}
    row.update({field: size[field] for field in SIZES})
    row.update(serviceofferingid=offering["id"], serviceofferingname=offering["name"])
    return {"virtualmachine": public(row)}


def forget_ways(cloud: Cloud, row: dict) -> None:
    """Forwarded ports and static NAT end with the machine; the address stays."""
    rules = cloud.rows["portforwardingrule"]
    cloud.rows["portforwardingrule"] = [rule for rule in rules if rule["virtualmachineid"] != row["id"]]
    for address in cloud.rows["publicipaddress"]:
        if address.get("virtualmachineid") == row["id"]:
            address.update(isstaticnat=False)
            del address["virtualmachineid"], address["virtualmachinename"]


@command("destroyVirtualMachine", "job")
def destroy(request: Request) -> tuple:
    cloud = request.cloud
    expunge = request.flag("expunge")
    row = request.row("machine", "id")
    volumes = [
        volume
        for volume in cloud.rows["volume"]
        if volume["id"] in request.names("volumeids") or (expunge and volume["name"] == f"ROOT-{row['id']}")
    ]
    before = row["state"]
    refused = expunge and not (cloud.may_expunge or request.user.sees_others)
    if before == "Running" and not refused:
        row["state"] = "Stopping"

    def finish() -> dict:
        if refused:
            raise ApiError(530, "Account does not have permission for expunging.")
        if is_hosted(cloud, row) and before not in ("Destroyed", "Expunging"):
            cloud.hosting.destroy(hosted(row))
        with cloud.lock:
            # What never ran is not kept to be recovered.
            row["state"] = "Expunging" if before in ("Error", "Expunging") else "Destroyed"
            for volume in volumes:
                volume["state"] = "Destroy"
                if expunge:
                    cloud.rows["volume"].remove(volume)
            for volume in cloud.rows["volume"]:
                if volume.get("virtualmachineid") == row["id"] and volume.get("type") != "ROOT":
                    del volume["virtualmachineid"]
            if expunge:
                forget_ways(cloud, row)
                cloud.rows["machine"].remove(row)
                row["state"] = "Expunging"
                return {"virtualmachine": {"nic": [], "tags": []}}
            return {"virtualmachine": public(row)}

    def failed() -> None:
        row["state"] = before

    return {}, row.get("_hostname", row["name"]), finish, failed
