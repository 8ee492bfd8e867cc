# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""How large a machine is to be: offerings of fixed, constrained and free size, its disks, its user data."""

from __future__ import annotations

from ansible_collections.aurora.cluster.plugins.module_utils._clouds.rows import boolean, integer, text
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.wishes import encoded_user_data

# What a wish calls it, what an offering and the details of a deployment call it, what a person reads.
PARTS = (
    ("cpus", "cpunumber", "cpuNumber", "CPUs"),
    ("memory", "memory", "memory", "MB of memory"),
    ("cpu_mhz", "cpuspeed", "cpuSpeed", "MHz"),
)
# What the API takes as user data, base64 encoded, by the way requests are sent. By POST it is vm.userdata.max.length of
# the server's settings, 32768 unless an administrator has raised it, to at most 1 MiB.
USER_DATA_LIMITS = {"get": 4096, "post": 1048576}
USUAL_LIMIT = 32768
GIB = 1024**3


def size_of(lookup, wish, offering):
    """What an offering leaves open, by the names of a deployment's details; problems go to `lookup`."""
    name, called = wish["name"], offering.get("name")
    custom = boolean(offering.get("iscustomized")) is True
    limits = offering.get("serviceofferingdetails")
    limits = limits if isinstance(limits, dict) else {}
    details, missing = {}, []
    for option, field, detail, unit in PARTS:
        fixed, wanted = integer(offering.get(field)) or None, wish[option]
        if fixed is not None or not custom:
            if wanted is not None and fixed is not None and wanted != fixed:
                lookup.problem(
                    name,
                    f"{option} ({wanted}) conflicts with offering {called}, which is fixed at {fixed} {unit}: remove {option}",
                )
            continue
        if wanted is None:
            missing.append(option)
            continue
        low, high = integer(limits.get(f"min{field}")), integer(limits.get(f"max{field}"))
        if (low is not None and wanted < low) or (high is not None and wanted > high) or wanted < 1:
            allowed = f"{low or 1} to {high}" if high else f"{low or 1} or more"
            lookup.problem(name, f"{option} ({wanted}) is out of range: offering {called} allows {allowed} {unit}")
        details[detail] = wanted
    if missing:
        lookup.problem(name, f"offering {called} is a custom offering: set {', '.join(missing)}")
    memory = details.get("memory") or integer(offering.get("memory"))
    # What the cloud does not tell is not known to be too little.
    if memory is not None and memory < wish["least_memory"]:
        lookup.problem(
            name,
            f"offering {called} has only {memory} MB of memory, but {wish['least_memory']} MB is required. "
            f"Offerings with enough memory: {', '.join(large_enough(lookup, wish['least_memory'])) or 'none'}.",
        )
    return details


def large_enough(lookup, memory):
    rows = lookup.list("listServiceOfferings")
    return sorted(str(row.get("name")) for row in rows if (integer(row.get("memory")) or 0) >= memory)


def check_root_disk(lookup, wish, template, offering):
    """A root disk has room for its template at least. The server ignores a size if the offering has its own."""
    fixed = integer(offering.get("rootdisksize")) or 0
    fixed = fixed // GIB or fixed  # some servers tell it in bytes
    if fixed and wish["root_disk"] and wish["root_disk"] != fixed:
        lookup.refuse_new(
            wish["name"],
            f"root_disk ({wish['root_disk']} GB) conflicts with offering {offering.get('name')}, which is fixed at {fixed} GB: "
            "remove root_disk, or use a different offering",
        )
    least = max(1, -(-(integer(template.get("size")) or 0) // GIB))
    if wish["root_disk"] and wish["root_disk"] < least:
        lookup.problem(
            wish["name"],
            f"root_disk ({wish['root_disk']} GB) is too small: template {template.get('name')} requires at least {least} GB",
        )


def data_disk_of(lookup, wish, zone):
    """The parameters of a deployment for a data disk."""
    name, size = wish["name"], wish["data_disk"]
    if not wish["disk_offering"]:
        if size is not None:
            lookup.problem(name, "data_disk requires disk_offering to be set")
        return {}
    row = lookup.find_offering(name, "disk offering", wish["disk_offering"], zone)
    if row is None:
        return {}
    fixed = integer(row.get("disksize")) or None
    if boolean(row.get("iscustomized")) is True:
        if not size or size < 1:
            lookup.problem(
                name, f"disk offering {row.get('name')} requires a custom size. Set data_disk to the size in GB"
            )
        return {"diskofferingid": text(row.get("id")), "size": size}
    if size is not None and fixed is not None and size != fixed:
        lookup.problem(
            name,
            f"data_disk ({size} GB) conflicts with disk offering {row.get('name')}, which is fixed at {fixed} GB: remove data_disk",
        )
    return {"diskofferingid": text(row.get("id"))}


def user_data_of(lookup, wish, method):
    """The user data as the API takes it. What is no text is told before."""
    if not isinstance(wish["user_data"] or None, str):
        return None
    limit = USER_DATA_LIMITS[method]
    encoded = encoded_user_data(wish["user_data"], min(limit, USUAL_LIMIT))
    if len(encoded) > limit:
        remedy = " or set `method: post`" if method == "get" else ""
        lookup.problem(
            wish["name"],
            f"user_data is {len(encoded)} bytes after compression and encoding, which exceeds the {limit}-byte limit "
            f"for {method.upper()} requests. Shorten user_data{remedy}",
        )
    return encoded
