# SPDX-License-Identifier: GPL-3.0-or-later
"""Commands that only list: what the cloud offers, jobs, addresses and forwardings."""

from __future__ import annotations

from .cloud import ApiError, public
from .commands import Request, command, filtered, may_see, owned_rows


@command("listCapabilities")
def list_capabilities(request: Request) -> dict:
    cloud, admin = request.cloud, request.user.sees_others
    allowed = {
        "allowuserexpungerecovervm": cloud.may_expunge or admin,
        "allowuserviewdestroyedvm": cloud.shows_destroyed or admin,
    }
    return {"capability": allowed}


@command("listZones", "list", "zone")
def list_zones(request: Request) -> list[dict]:
    return filtered(request, request.cloud.rows["zone"], ("name", "networktype"))


def select_offerings(request: Request, kind: str) -> list[dict]:
    """An offering without zones is available in all zones."""
    zone = request.get("zoneid")
    return [row for row in request.cloud.rows[kind] if not zone or zone in row.get("_zones", [zone])]


@command("listServiceOfferings", "list", "serviceoffering")
def list_offerings(request: Request) -> list[dict]:
    return filtered(request, select_offerings(request, "offering"), ("name",))


@command("listTemplates", "list", "template")
def list_templates(request: Request) -> list[dict]:
    allowed = ("featured", "self", "selfexecutable", "sharedexecutable", "executable", "community", "all")
    if request.need("templatefilter").lower() not in allowed:
        raise ApiError(431, f"Invalid template filter: {request.get('templatefilter')}", 4350)
    if request.params["templatefilter"].lower() == "all" and not request.user.admin:
        raise ApiError(431, "Filter all can be specified by admin only", 4350)
    rows = request.cloud.rows["template"]
    asked, own = request.params["templatefilter"].lower(), request.owner()
    account = own.get("project") or own["account"]
    owned = [row for row in rows if account == (row.get("project") or row.get("account"))]
    # The public templates of all accounts are executable; templates that were granted to the owner are shared.
    rows = {
        "self": owned,
        "selfexecutable": [row for row in owned if row["isready"]],
        "featured": [row for row in rows if row["ispublic"] and row["isfeatured"]],
        "community": [row for row in rows if row["ispublic"] and not row["isfeatured"]],
        "executable": [row for row in rows if row["ispublic"] or row in owned],
        "sharedexecutable": [row for row in rows if account in row.get("_sharedwith", ())],
        "all": rows,
    }[asked]
    return filtered(request, rows, ("name", "zoneid"))


@command("listNetworks", "list", "network")
def list_networks(request: Request) -> list[dict]:
    rows = request.cloud.rows["network"]
    if "projectid" in request.params:
        rows = (
            [row for row in rows if "project" in row]
            if request.params["projectid"] == "-1"
            else owned_rows(request, "network")
        )
    else:
        rows = [row for row in rows if may_see(request.user, row)]
    return filtered(request, rows, ("zoneid", "type"))


@command("listProjects", "list", "project")
def list_projects(request: Request) -> list[dict]:
    everything = request.user.sees_others and request.flag("listall")
    rows = [row for row in request.cloud.rows["project"] if everything or row["name"] in request.user.projects]
    return filtered(request, rows, ("name", "domainid"))


@command("listDomains", "list", "domain")
def list_domains(request: Request) -> list[dict]:
    return filtered(request, request.cloud.rows["domain"], ("name",))


@command("listNetworkOfferings", "list", "networkoffering")
def list_network_offerings(request: Request) -> list[dict]:
    return filtered(request, request.cloud.rows["networkoffering"])


@command("listDiskOfferings", "list", "diskoffering")
def list_disk_offerings(request: Request) -> list[dict]:
    return filtered(request, select_offerings(request, "diskoffering"), ("name",))


@command("listVolumes", "list", "volume")
def list_volumes(request: Request) -> list[dict]:
    disks = []
    for disk in filtered(request, owned_rows(request, "volume"), ("virtualmachineid", "type")):
        machine = request.cloud.by_id("machine", disk.get("virtualmachineid"))
        disks.append({**disk, "vmname": machine["name"], "vmstate": machine["state"]} if machine else disk)
    return disks


@command("listNics", "list", "nic")
def list_nics(request: Request) -> list[dict]:
    machine = request.row("machine", "virtualmachineid")
    return filtered(request, machine.get("nic", []), ("networkid",))


@command("queryAsyncJobResult")
def query_job(request: Request) -> dict:
    job = request.cloud.jobs.get(request.need("jobid"))
    if job is None:
        raise ApiError(431, f"Unable to find a job by id {request.params['jobid']}", 4350)
    return public(job)
