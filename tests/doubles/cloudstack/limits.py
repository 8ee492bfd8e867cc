# SPDX-License-Identifier: GPL-3.0-or-later
"""An account's limits of volumes and of storage. Without updateResourceLimit, it has none."""

from __future__ import annotations

from .cloud import ApiError, Cloud
from .commands import Request, command

VOLUMES, STORAGE = "2", "10"
GIB = 1024**3


def set_limit(cloud: Cloud, account: str, kind: str, most: int) -> dict:
    """`most` is a number of volumes or of GiB, or -1 for no limit."""
    limit = {"account": account, "resourcetype": kind}
    cloud.rows["resourcelimit"] = [row for row in cloud.rows["resourcelimit"] if not limit.items() <= row.items()]
    cloud.add("resourcelimit", {**limit, "max": most})
    return {**limit, "max": most}


@command("updateResourceLimit")
def update_limit(request: Request) -> dict:
    if not request.user.sees_others:
        raise ApiError(432, "The given command 'updateResourceLimit' is not available for user")
    account, kind = request.need("account"), request.need("resourcetype")
    return {"resourcelimit": set_limit(request.cloud, account, kind, int(request.need("max")))}


def check_limits(request: Request, new_disks: list[dict]) -> None:
    """The root disk of a destroyed machine counts until the machine is expunged."""
    account, rows = request.owner().get("account"), request.cloud.rows
    disks = new_disks + [
        row for row in rows["volume"] if row.get("account") == account and row.get("state") != "Destroy"
    ]
    used = {
        VOLUMES: ("volume", len(disks)),
        STORAGE: ("primary_storage", sum(row.get("size", 0) for row in disks) / GIB),
    }
    for limit in rows["resourcelimit"]:
        name, amount = used[limit["resourcetype"]]
        if limit["account"] == account and 0 <= limit["max"] < amount:
            raise ApiError(535, f"Maximum amount of resources of Type = '{name}' is exceeded: resource limit")
