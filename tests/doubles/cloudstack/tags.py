# SPDX-License-Identifier: GPL-3.0-or-later
"""Commands for the tags of machines, addresses and rules."""

from __future__ import annotations

from .cloud import ApiError
from .commands import Request, command, filtered, may_see, owned_rows

# What can have tags, as the API calls it, and the rows of each.
KINDS = {
    "uservm": ("machine",),
    "virtualmachine": ("machine",),
    "publicipaddress": ("publicipaddress",),
    "portforwardingrule": ("portforwardingrule",),
    "firewallrule": ("firewallrule", "egressrule"),
}

# Of a key, and of a value.
LONGEST = 255


def tagged_rows(request: Request) -> list[dict]:
    kinds = KINDS.get(request.need("resourcetype").lower())
    if kinds is None:
        raise ApiError(431, f"The double has no tags for {request.params['resourcetype']}", 4350)
    request.need("resourceids")
    rows = []
    for identifier in request.names("resourceids"):
        row = next((row for kind in kinds if (row := request.cloud.by_id(kind, identifier))), None)
        if row is None or not may_see(request.user, row):
            raise ApiError(431, f"Unable to find resource by id {identifier} and type {kinds[0]}", 4350)
        rows.append(row)
    return rows


def describe_resource(request: Request, row: dict) -> dict:
    """Only the tags of machines say whose they are."""
    if KINDS[request.params["resourcetype"].lower()] != ("machine",):
        return {}
    owner = {key: row[key] for key in ("account", "domainid", "domain") if key in row}
    return {"resourcetype": request.params["resourcetype"], "resourceid": row["id"], **owner}


@command("createTags", "job")
def create_tags(request: Request) -> tuple:
    cloud, rows, tags = request.cloud, tagged_rows(request), request.maps("tags")
    if not tags:
        raise ApiError(431, "Unable to execute API command createtags due to missing parameter tags", 4350)

    def finish() -> dict:
        with cloud.lock:
            for row in rows:
                for tag in tags:
                    if not tag.get("value"):
                        raise ApiError(530, f"Value for the key {tag['key']} is either null or empty")
                    if max(len(tag["key"]), len(tag["value"])) > LONGEST:
                        raise ApiError(530, "Data too long for column")
                    # The database does not tell capitals from small letters.
                    if any(have["key"].lower() == tag["key"].lower() for have in row["tags"]):
                        raise ApiError(530, f"tag {tag['key']} already on resource with id {row['id']}")
            for row in rows:
                row["tags"] += [
                    {"key": tag["key"], "value": tag["value"], **describe_resource(request, row)} for tag in tags
                ]
            return {"success": True}

    return {}, rows[0].get("name"), finish, lambda: None


@command("deleteTags", "job")
def delete_tags(request: Request) -> tuple:
    cloud, rows, tags = request.cloud, tagged_rows(request), request.maps("tags")

    def finish() -> dict:
        with cloud.lock:
            for row in rows:
                row["tags"] = [
                    have
                    for have in row["tags"]
                    if not any(
                        have["key"] == tag["key"] and tag.get("value", have["value"]) == have["value"] for tag in tags
                    )
                ]
            return {"success": True}

    return {}, rows[0].get("name"), finish, lambda: None


@command("listTags", "list", "tag")
def list_tags(request: Request) -> list[dict]:
    rows = [
        {**tag, "id": row["id"], "resourceid": row["id"], "resourcetype": "UserVm"}
        for row in owned_rows(request, "machine")
        for tag in row.get("tags", [])
    ]
    return filtered(request, rows, ("key", "value", "resourceid"))
