# SPDX-License-Identifier: GPL-3.0-or-later
"""The double, with its defaults, answers the recorded requests as CloudStack 4.22.1.0 did."""

from __future__ import annotations

import copy
import json
import re
import time

import pytest
from doubles.cloudstack import Double, User
from doubles.cloudstack.cloud import ApiError, known_id
from doubles.cloudstack.limits import VOLUMES, set_limit
from doubles.cloudstack.recorded import collect_fields, read_lines, summarise
from doubles.cloudstack.wishes import PUBLIC_KEY
from doubles.cloudstack.world import add_default_group, owner_of, owner_project

IDS = ("id", "jobid", "ruleid")
# What the server's administrator had made, and its counterpart in the double.
GIVEN = {
    "id-1": ("zone", "basic"),
    "id-3": ("zone", "advanced-sg"),
    "id-5": ("zone", "advanced"),
    "id-13": ("offering", "Medium"),
    "id-15": ("template", "Debian 12"),
    "id-65": ("offering", "Huge"),
    "id-67": ("offering", "Constrained"),
    "id-101": ("network", "cluster"),
    "id-151": ("network", "storage"),
    "id-188": ("project", "blue"),
    "id-190": ("vpc", "cloud"),
    "id-191": ("network", "tier"),
    "id-232": ("project", "green"),
    "id-292": ("diskoffering", "Twenty"),
    "id-1001": ("zone", "advanced"),
    "id-1002": ("offering", "Medium"),
    "id-1003": ("template", "Debian 12"),
    "id-1004": ("network", "cluster"),
    "id-1007": ("offering", "Huge"),
    "id-1027": ("zone", "basic"),
}


def set_up_accounts(cloud):
    for network, account in (("cluster", "isolated"), ("storage", "nat")):
        cloud.by_name("network", network).update(account=account, _fresh=True)
    for row in (cloud.by_name("vpc", "cloud"), cloud.by_name("network", "tier")):
        del row["account"]
        row.update(owner_project("blue"))
    address = {"ipaddress": "192.0.2.200", "state": "Allocated", "issourcenat": True, "isstaticnat": False}
    cloud.add("publicipaddress", {**address, "vpcid": known_id("vpc", "cloud"), **owner_project("blue")})
    for owner in (owner_of("basic"), owner_project("green")):
        add_default_group(cloud, owner)


def begin_step(double, step, account):
    """Do what happened on the server between two recordings, and return the step's user."""
    double.cloud.cpu_limit = 8 if step == "limit" else None
    if step == "sizes-2-stopped":
        double.machine("sized")["state"] = "Stopped"
    if step == "sg-project-2-again":
        name = "aurora-cluster-aurora"
        double.add_machine("own-zk", account=account, tags={"aurora_cluster": "aurora"}, group=name, keypairs=name)
    if step in ("capacity", "limit-retry"):
        double.cloud.add("keypair", {"name": "aurora-cluster-aurora", "_publickey": PUBLIC_KEY, **owner_of(account)})
    if step == "limit-retry":
        set_limit(double.cloud, account, VOLUMES, 1)
        gone = double.add_machine("gone-newa", account=account, state="Destroyed")
        double.cloud.add("volume", {"name": "ROOT-23", "virtualmachineid": gone["id"], **owner_of(account)})
    if step == "by-hand":
        double.add_machine("zookeeper1", account=account, tags={"aurora_cluster": "aurora"})
        double.cloud.add("instancegroup", {"name": "aurora-cluster-aurora", **owner_of(account)})
    projects = ("blue", "green") if account == "member" else ()
    return User(account, "", account, projects=projects, domain_admin=account == "domain-admin")


def without_ids(summary):
    """The server's order of rows is not defined either."""
    if isinstance(summary, list):
        return sorted(map(without_ids, summary), key=json.dumps)
    if isinstance(summary, dict):
        return {field: "ID" if field in IDS else without_ids(value) for field, value in sorted(summary.items())}
    return summary


def learn_ids(recorded, answered, ids):
    for field in recorded.keys() & answered.keys():
        if field in IDS:
            ids[recorded[field]] = answered[field]
        elif isinstance(recorded[field], list):
            for one in recorded[field]:
                same = [other for other in answered[field] if without_ids(other) == without_ids(one)]
                if len(same) == 1:
                    learn_ids(one, same[0], ids)


def send(double, user, command, recorded, ids):
    params = {name.lower(): value for name, value in recorded.items()}
    for name in params.keys() - {"name"}:
        params[name] = re.sub(r"id-\d+", lambda found: ids.get(found[0], found[0]), params[name])
    if "publickey" in params:
        params["publickey"] = PUBLIC_KEY
    try:
        status, answer = 200, double.server.execute_as(user, "POST", params, command)
    except ApiError as error:
        status, answer = error.code, error.body()
    deadline = time.monotonic() + 120
    while any(job["jobstatus"] == 0 for job in double.cloud.jobs.values()):
        assert time.monotonic() < deadline
        time.sleep(0.001)
    return status, answer


@pytest.fixture(scope="module")
def replayed():
    """Return each request with the server's and the double's answer, and the fields that the double sent to users."""
    ids = {recorded: known_id(*given) for recorded, given in GIVEN.items()}
    exchanges, fields, user = [], {}, None
    with Double() as double:
        set_up_accounts(double.cloud)
        installed = copy.deepcopy(double.cloud.rows)
        default = double.cloud.may_expunge
        for line in read_lines():
            if isinstance(line, list):
                command, params, status, recorded = line
                got, answer = send(double, user, command, params, ids)
                summary = summarise(command, answer)
                learn_ids(recorded, summary, ids)
                collect_fields(answer, {} if user.domain_admin else fields)
                exchanges.append(((command, params), (status, without_ids(recorded)), (got, without_ids(summary))))
            elif "server" in line:
                double.cloud.rows = copy.deepcopy(installed)
            elif "step" in line:
                user = begin_step(double, **line)
                double.cloud.may_expunge = default or user.account in ("nat", "sizes")
    return exchanges, fields


def test_verdicts_error_codes_and_states_are_the_servers(replayed):
    exchanges, _fields = replayed
    assert len(exchanges) > 650
    for request, server, double in exchanges:
        assert double == server, request


def test_each_field_is_one_that_the_server_sends_with_that_type(replayed):
    _exchanges, fields = replayed
    server = {line["kind"]: line["fields"] for line in read_lines() if "kind" in line}
    invented = [
        f"{kind}.{field}"
        for kind in fields
        for field, types in fields[kind].items()
        if not types <= set(server.get(kind, {}).get(field, ()))
    ]
    assert invented == []
    assert sum(map(len, fields.values())) > 300


def test_a_new_machine_is_stopped_until_its_job_starts_it():
    """The recordings have no listing at that moment."""
    with Double(seconds={"deployVirtualMachine": 600}) as double:
        given = {"zoneid": "id-1", "serviceofferingid": "id-13", "templateid": "id-15"}
        params = {name: known_id(*GIVEN[recorded]) for name, recorded in given.items()}
        double.server.execute_as(
            double.cloud.users["alice-key"], "POST", {**params, "name": "a"}, "deployVirtualMachine"
        )
        assert double.machine("a")["state"] == "Stopped"
