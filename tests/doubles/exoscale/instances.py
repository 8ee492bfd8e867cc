# SPDX-License-Identifier: GPL-3.0-or-later
"""Operations for instances, their labels and their networks."""

from __future__ import annotations

import base64
import ipaddress
import re
import uuid

from ..hosting import Machine
from ..state import public
from .cloud import ApiError, Call, Cloud, handler, now

# Known from an instance's own page alone.
NOT_LISTED = ("disk-size", "elastic-ips", "anti-affinity-groups", "user-data", "vpc", "snapshots")
LARGEST_ANTI_AFFINITY_GROUP = 8
GONE = ("destroying", "destroyed", "expunging")
# By the vendor's page on labels.
LABEL = re.compile(r"(?!\d)[A-Za-z0-9*+!_?-]{0,128}")


def mac() -> str:
    return f"0a:{':'.join(re.findall('..', uuid.uuid4().hex[:10]))}"


def free_address(cloud: Cloud) -> str:
    network = ipaddress.ip_network(cloud.hosting.network if cloud.hosting else "194.182.160.0/24")
    taken = {row.get("public-ip") for row in cloud.rows["instance"]} | {str(network[1])}
    return next(str(address) for address in network.hosts() if str(address) not in taken)


def hosted(cloud: Cloud, row: dict) -> Machine:
    """The real machine behind an instance. Its public card alone is real."""
    kind = cloud.by_id("instance-type", row["instance-type"]["id"])
    keys = "\n".join(cloud.by_name("ssh-key", key["name"])["_public-key"].strip() for key in row.get("ssh-keys", []))
    user = cloud.by_id("template", row["template"]["id"])["default-user"]
    return Machine(row["name"], row.get("public-ip", ""), keys, kind["memory"] // 1024**2, kind["cpus"], user)


def add_instance(cloud: Cloud, name: str, zone: str = "ch-gva-2", **fields) -> dict:
    """Put a running instance there without an operation. `fields` replace any of its row, `_` for `-`; None leaves one out."""
    with cloud.lock:
        template = next(row for row in cloud.rows["template"] if row["_zone"] == zone)
        row = {
            "id": str(uuid.uuid4()),
            "_zone": zone,
            "name": name,
            "state": "running",
            "created-at": now(),
            "labels": {},
            "instance-type": {"id": cloud.rows["instance-type"][1]["id"]},
            "template": {"id": template["id"]},
            "disk-size": 50,
            "security-groups": [{"id": cloud.by_name("security-group", "default")["id"]}],
            "anti-affinity-groups": [],
            "private-networks": [],
            "ssh-keys": [],
            "mac-address": mac(),
            "public-ip-assignment": "inet4",
            "public-ip": free_address(cloud),
        }
        row.update({key if key.startswith("_") else key.replace("_", "-"): value for key, value in fields.items()})
        return cloud.add("instance", {key: value for key, value in row.items() if value is not None})


def attach(cloud: Cloud, network: dict, row: dict, address: str | None = None) -> None:
    """Put an instance into a private network. A managed one leases it an address."""
    row.setdefault("private-networks", []).append({"id": network["id"], "mac-address": mac()})
    if "start-ip" in network:
        first, last = (int(ipaddress.ip_address(network[end])) for end in ("start-ip", "end-ip"))
        taken = {lease["ip"] for lease in network["leases"]}
        free = (str(ipaddress.ip_address(number)) for number in range(first, last + 1))
        leased = address or next(one for one in free if one not in taken)
        network["leases"].append({"ip": leased, "instance-id": row["id"]})


def check_labels(labels: dict) -> None:
    errors = [
        {"pointer": f"#/labels/{key}", "detail": f"should match {LABEL.pattern}"}
        for key, value in labels.items()
        if not LABEL.fullmatch(value)
    ]
    if errors:
        raise ApiError(400, "Bad Request", errors)


@handler("list-instances")
def list_instances(call: Call) -> dict:
    rows = call.rows("instance")
    if address := call.query.get("ip-address"):
        rows = [row for row in rows if row.get("public-ip") == address]
    listed = [{key: value for key, value in public(row).items() if key not in NOT_LISTED} for row in rows]
    return {"instances": [call.cloud.spell_out(row) for row in listed]}


@handler("get-instance")
def get_instance(call: Call) -> dict:
    return public(call.row("instance"))


def check_lists(body: dict) -> None:
    """By the API's description, these name nothing twice."""
    for name in ("security-groups", "anti-affinity-groups", "ssh-keys"):
        given = [str(item) for item in body.get(name, [])]
        if len(set(given)) < len(given):
            raise ApiError(400, f"{name}: items must be unique")


@handler("create-instance")
def create_instance(call: Call) -> dict:
    cloud, body = call.cloud, call.body
    check_labels(body.get("labels", {}))
    check_lists(body)
    kind = call.row("instance-type", body["instance-type"]["id"], 400)
    template = call.row("template", body["template"]["id"], 400)
    groups = [call.row("security-group", group["id"], 400) for group in body.get("security-groups", [])]
    spread = [call.row("anti-affinity-group", group["id"], 400) for group in body.get("anti-affinity-groups", [])]
    for key in body.get("ssh-keys", []):
        if cloud.by_name("ssh-key", key["name"]) is None:
            raise ApiError(400, f"SSH key {key['name']} not found")
    if not kind["authorized"] or call.zone not in kind["zones"]:
        raise ApiError(403, f"Instance type {kind['family']}.{kind['size']} is not available to the organization")
    if body["disk-size"] * 1024**3 < template["size"]:
        raise ApiError(400, "The disk is smaller than the template")
    if "user-data" in body:
        try:
            base64.b64decode(body["user-data"], validate=True)
        except ValueError:
            raise ApiError(400, "user-data is not base64 encoded") from None
    if cloud.limit is not None and len(cloud.rows["instance"]) >= cloud.limit:
        raise ApiError(409, f"Quota exceeded for resource instance: {cloud.limit}")
    for group in spread:
        if len(members(cloud, group)) >= LARGEST_ANTI_AFFINITY_GROUP:
            raise ApiError(409, f"Anti-affinity group {group['name']} is full")

    name = body.get("name") or f"VM-{uuid.uuid4()}"
    row = {"id": str(uuid.uuid4()), "_zone": call.zone, "name": name, "state": "starting", "created-at": now()}
    row["labels"] = body.get("labels", {})
    row["instance-type"] = {"id": kind["id"]}
    row["template"] = {"id": template["id"]}
    row["disk-size"] = body["disk-size"]
    row["security-groups"] = [{"id": group["id"]} for group in groups or [cloud.by_name("security-group", "default")]]
    row["anti-affinity-groups"] = [{"id": group["id"]} for group in spread]
    row["private-networks"] = []
    row["ssh-keys"] = [{"name": key["name"]} for key in body.get("ssh-keys", [])]
    row["mac-address"] = mac()
    row["public-ip-assignment"] = body.get("public-ip-assignment", "inet4")
    if "user-data" in body:
        row["user-data"] = body["user-data"]
    cloud.add("instance", row)

    def finish() -> None:
        with cloud.lock:
            if any(len(members(cloud, group)) > cloud.hypervisors for group in spread):
                raise ApiError("unavailable", "No hypervisor satisfies the anti-affinity groups")
            if row["public-ip-assignment"] != "none":
                row["public-ip"] = free_address(cloud)
        if cloud.hosting:
            cloud.hosting.start(hosted(cloud, row))
        with cloud.lock:
            row["state"] = "running"

    def failed() -> None:
        row["state"] = "error"

    return cloud.begin("create-instance", name, row["id"], finish, failed)


def members(cloud: Cloud, group: dict) -> list[dict]:
    """The instances of an anti-affinity group."""
    rows = cloud.rows["instance"]
    return [row for row in rows if group["id"] in [one["id"] for one in row.get("anti-affinity-groups", [])]]


@handler("update-instance")
def update_instance(call: Call) -> dict:
    row, body = call.row("instance"), call.body
    check_labels(body.get("labels") or {})

    def finish() -> None:
        # A map of labels replaces the one there is.
        row.update({key: body[key] or {} for key in ("labels",) if key in body}, name=body.get("name", row["name"]))

    return call.cloud.begin("update-instance", row["name"], row["id"], finish)


def change_state(call: Call, operation: str, allowed: str, during: str, after: str, act: str) -> dict:
    cloud, row = call.cloud, call.row("instance")
    if row["state"] != allowed:
        raise ApiError(409, f"Instance {row['name']} cannot do this in state {row['state']}")
    row["state"] = during

    def finish() -> None:
        if cloud.hosting:
            getattr(cloud.hosting, act)(hosted(cloud, row))
        row["state"] = after

    def failed() -> None:
        row["state"] = allowed

    return cloud.begin(operation, row["name"], row["id"], finish, failed)


@handler("start-instance")
def start_instance(call: Call) -> dict:
    return change_state(call, "start-instance", "stopped", "starting", "running", "start")


@handler("stop-instance")
def stop_instance(call: Call) -> dict:
    return change_state(call, "stop-instance", "running", "stopping", "stopped", "stop")


@handler("delete-instance")
def delete_instance(call: Call) -> dict:
    cloud, row = call.cloud, call.row("instance")
    if row.get("_protected"):
        raise ApiError(409, f"Instance {row['name']} is protected against deletion")
    if row["state"] in GONE:
        raise ApiError(409, f"Instance {row['name']} is already {row['state']}")
    before, row["state"] = row["state"], "destroying"

    def finish() -> None:
        if cloud.hosting:
            cloud.hosting.destroy(hosted(cloud, row))
        with cloud.lock:
            cloud.rows["instance"].remove(row)
            for network in cloud.rows["private-network"]:
                network["leases"] = [lease for lease in network["leases"] if lease["instance-id"] != row["id"]]

    def failed() -> None:
        row["state"] = before

    return cloud.begin("delete-instance", row["name"], row["id"], finish, failed)


@handler("add-instance-protection")
def add_protection(call: Call) -> dict:
    row = call.row("instance")
    return call.cloud.begin("add-instance-protection", row["name"], row["id"], lambda: row.update(_protected=True))


@handler("remove-instance-protection")
def remove_protection(call: Call) -> dict:
    row = call.row("instance")
    return call.cloud.begin("remove-instance-protection", row["name"], row["id"], lambda: row.pop("_protected", None))


@handler("list-private-networks")
def list_networks(call: Call) -> dict:
    networks = [public(row) for row in call.rows("private-network")]
    for network in networks:
        network.pop("leases", None)
    return {"private-networks": networks}


@handler("get-private-network")
def get_network(call: Call) -> dict:
    return public(call.row("private-network"))


@handler("attach-instance-to-private-network")
def attach_network(call: Call) -> dict:
    network, row = call.row("private-network"), call.row("instance", call.body["instance"]["id"], 400)
    if network["id"] in [one["id"] for one in row["private-networks"]]:
        raise ApiError(409, f"Instance {row['name']} is attached to {network['name']} already")
    if row["state"] == "starting":
        raise ApiError(409, f"Instance {row['name']} is being created")
    operation = "attach-instance-to-private-network"
    return call.cloud.begin(
        operation, row["name"], network["id"], lambda: attach(call.cloud, network, row, call.body.get("ip"))
    )
