# SPDX-License-Identifier: GPL-3.0-or-later
"""Sizes, disks, addresses, user data, key pairs, templates and hypervisors of machines."""

from __future__ import annotations

import base64
import gzip
import random

import pytest
from doubles.cloudstack.wishes import machine, names, removal, wish, writes

RANDOM = random.Random(1).randbytes(1 << 20).hex()


def one(**fields):
    return {**wish(), "machines": [machine("a", **fields)]}


def refused(run, double, fields, text):
    result = run(**one(**fields))
    assert result["failed"], result
    assert text in result["msg"]
    assert writes(double) == []


# Sizes


def test_an_offering_of_any_size_gets_the_size_that_is_wished(run, double):
    wanted = one(offering="Custom", cpus=2, memory=3072, cpu_mhz=1500, least_memory=2048)
    assert run(**wanted)["failed"] is False
    row = double.machine("a")
    assert (row["cpunumber"], row["memory"], row["cpuspeed"]) == (2, 3072, 1500)
    again = run(**wanted)
    assert (again["changed"], again["warnings"]) == (False, [])
    [warning] = run(**one(offering="Custom", cpus=4, memory=3072, cpu_mhz=1500))["warnings"]
    assert "cpus (actual: 2; configured: 4)" in warning


@pytest.mark.parametrize(("kind", "option"), [("offering", "offering"), ("diskoffering", "disk_offering")])
def test_an_offering_is_that_of_the_machines_zone(run, double, kind, option):
    zones = {name: double.cloud.by_name("zone", name)["id"] for name in ("basic", "advanced")}
    row = {**double.cloud.by_name("offering", "Small"), "name": "Local", "disksize": 5}
    double.cloud.add(kind, {**row, "id": "there", "_zones": [zones["advanced"]]})
    refused(run, double, {option: "Local"}, "offering Local is not available in zone basic")

    double.cloud.add(kind, {**row, "id": "here", "_zones": [zones["basic"]]})
    assert run(**one(**{option: "Local"}))["deployed"] == ["a"]

    double.cloud.rows[kind].pop()
    again = run(**one(**{option: "Local"}))
    assert (again["failed"], again["changed"]) == (False, False)


def test_what_a_constrained_offering_fixes_is_left_out(run, double):
    assert run(**one(offering="Constrained", cpus=4, memory=4096, cpu_mhz=2000))["failed"] is False
    assert double.machine("a")["memory"] == 4096


def test_what_an_offering_fixes_may_be_said(run):
    assert run(**one(offering="Small", cpus=1, memory=1024))["failed"] is False


@pytest.mark.parametrize(
    ("fields", "text"),
    [
        ({"offering": "Custom"}, "is a custom offering: set cpus, memory, cpu_mhz"),
        ({"offering": "Constrained", "cpus": 1}, "is a custom offering: set memory"),
        (
            {"offering": "Constrained", "cpus": 5, "memory": 512},
            "cpus (5) is out of range: offering Constrained allows 1 to 4 CPUs",
        ),
        (
            {"offering": "Constrained", "cpus": 1, "memory": 256},
            "memory (256) is out of range: offering Constrained allows 512 to 4096 MB of memory",
        ),
        (
            {"offering": "Constrained", "cpus": 1, "memory": 512, "cpu_mhz": 1},
            "cpu_mhz (1) conflicts with offering Constrained, which is fixed at 2000 MHz",
        ),
        (
            {"offering": "Custom", "cpus": 0, "memory": 512, "cpu_mhz": 1},
            "cpus (0) is out of range: offering Custom allows 1 or more CPUs",
        ),
        (
            {"offering": "Custom", "cpus": 1, "memory": 512, "cpu_mhz": 1, "least_memory": 600},
            "has only 512 MB of memory, but 600",
        ),
        (
            {"offering": "Small", "memory": 2048},
            "memory (2048) conflicts with offering Small, which is fixed at 1024 MB of memory: remove memory",
        ),
        ({"data_disk": 10}, "data_disk requires disk_offering"),
        ({"disk_offering": "Thirty"}, "Disk offering 'Thirty' not found or not visible to this API key"),
        ({"disk_offering": "Any size"}, "requires a custom size. Set data_disk to the size in GB"),
        (
            {"disk_offering": "Twenty", "data_disk": 30},
            "data_disk (30 GB) conflicts with disk offering Twenty, which is fixed at 20 GB: remove data_disk",
        ),
        ({"address": "10.200.0.x"}, "'10.200.0.x' is not a valid IP address"),
        ({"zone": "advanced-sg", "networks": ["guest-sg"], "address": "10.9.9.9"}, "is not in network guest-sg"),
        ({"key_pairs": ["laptop"]}, "Key pair 'laptop' not found"),
        ({"tags": {"rack": {"a": 1}}}, "tag 'rack' must have a string value"),
        (
            {"user_data": RANDOM},
            "bytes after compression and encoding, which exceeds the 1048576-byte limit for POST requests",
        ),
    ],
    ids=str,
)
def test_sizes_that_cannot_be(run, double, fields, text):
    refused(run, double, fields, text)


# Disks


@pytest.mark.parametrize(
    ("fields", "size"),
    [({"disk_offering": "Twenty"}, 20), ({"disk_offering": "Any size", "data_disk": 7}, 7)],
)
@pytest.mark.usefixtures("expunging")
def test_a_data_disk_comes_and_goes_with_its_machine(run, double, fields, size):
    assert run(**one(**fields))["failed"] is False
    [disk] = [row for row in double.cloud.rows["volume"] if row["type"] == "DATADISK"]
    assert (disk["size"], disk["virtualmachineid"]) == (size << 30, double.machine("a")["id"])
    double.cloud.add("volume", {**disk, "id": "mine", "name": "photographs"})
    # Of a machine that is gone, and attached to this one to save what is on it.
    double.cloud.add("volume", {**disk, "id": "saved", "name": "DATA-4711"})
    assert run(**one(**fields))["changed"] is False
    done = run(**removal())
    assert done["failed"] is False
    assert [row["id"] for row in double.cloud.rows["volume"]] == ["mine", "saved"]
    [warning] = done["warnings"]
    assert (
        "Keeping disks that were attached to a but not created with it: DATA-4711, photographs. They still incur charges"
        in warning
    )


def test_a_wished_address(run, double):
    wanted = one(zone="advanced-sg", networks=["guest-sg"], address="10.203.0.77")
    assert run(**wanted)["machines"][0]["address"] == "10.203.0.77"
    assert run(**wanted)["changed"] is False
    wanted["machines"] = [machine("b", zone="advanced-sg", networks=["guest-sg"], address="10.203.0.77")]
    double.cloud.calls.clear()
    assert "b: the requested IP address is already in use by a. Use a different address" in run(**wanted)["msg"]
    assert writes(double) == []


@pytest.mark.parametrize(
    ("addresses", "text"),
    [
        (["10.203.0.7", "10.203.0.7"], "b: address 10.203.0.7 is also assigned to a: use a different address"),
        (["10.203.0.7", "10.203.0.1"], "b: address 10.203.0.1 is the network gateway"),
    ],
)
def test_an_address_that_nobody_can_have(run, double, addresses, text):
    place = {"zone": "advanced-sg", "networks": ["guest-sg"]}
    machines = [machine(name, **place, address=address) for name, address in zip("ab", addresses, strict=False)]
    assert text in run(**{**wish(), "machines": machines})["msg"]
    assert writes(double) == []


# User data and key pairs


@pytest.mark.parametrize(("size", "packed"), [(20000, False), (60000, True)])
def test_user_data_is_compressed_where_it_would_be_too_long(run, double, size, packed):
    text = "#cloud-config\n" + "# a comment\n" * (size // 12)
    # A byte-order mark, as some editors write it, would hide from cloud-init what it is.
    assert run(**one(user_data=f"\ufeff{text}"))["failed"] is False
    sent = base64.b64decode(double.machine("a")["_userdata"])
    assert (gzip.decompress(sent) if packed else sent).decode() == text
    assert packed is (sent[:2] == b"\x1f\x8b")


def test_a_limit_of_the_server_is_told_in_its_words(run, double):
    result = run(**one(user_data=RANDOM[:100000]))
    assert "User data has exceeded maximum length of 32768 bytes" in result["failed_parts"]["a"]


def test_user_data_that_fits_into_a_get_when_compressed(run, double):
    text = "#cloud-config\n" + "# a comment\n" * 1000
    assert run(method="get", **one(user_data=text))["failed"] is False
    assert gzip.decompress(base64.b64decode(double.machine("a")["_userdata"])).decode() == text


def test_several_key_pairs(run, double):
    for name in ("laptop", "desk"):
        double.cloud.add("keypair", {"name": name, "fingerprint": name, "_publickey": name, "account": "alice"})
    wanted = one(key_pairs=["laptop", "desk", "laptop"])
    assert run(**wanted)["failed"] is False
    assert double.machine("a")["keypairs"] == "blue,laptop,desk"
    again = run(**wanted)
    assert (again["changed"], again["warnings"]) == (False, [])
    [warning] = run(**{**wanted, "machines": [machine("a", key_pair="laptop", key_pairs=["tower"])]})["warnings"] or [
        ""
    ]
    assert warning == ""


# Templates


def template(double, name="Debian 12", **fields):
    row = {**double.cloud.by_name("template", "Debian 12"), "name": name, **fields}
    double.cloud.rows["template"].append(row)
    return row


def test_the_newest_of_several_templates_of_one_name(run, double):
    for zone in double.cloud.rows["template"]:
        zone["created"] = "2026-01-01T00:00:00+0200"
    template(double, id="older", created="2025-12-31T23:30:00+0000", displaytext="build 11")
    template(double, id="newest", created="2026-01-01T01:00:00+0100", displaytext="build 13")
    template(double, id="unready", created="2026-02-01T00:00:00+0000", isready=False)
    result = run(**wish("a"))
    assert double.machine("a")["templateid"] == "newest"
    assert result["templates"]["Debian 12"] == {
        "id": "newest",
        "name": "Debian 12",
        "displaytext": "build 13",
        "created": "2026-01-01T01:00:00+0100",
        "of": 3,
    }
    assert run(**wish("a"))["changed"] is False


@pytest.mark.parametrize("created", [None, "", "yesterday", "same"])
def test_templates_of_which_none_is_the_newest_are_told_apart(run, double, created):
    first = double.cloud.by_name("template", "Debian 12")
    template(double, id="another", displaytext="build 13", created=first["created"] if created == "same" else created)
    refused(run, double, {}, "is ambiguous, and the newest match cannot be determined. Specify one of these IDs: ")
    said = run(**one())["msg"]
    assert f"{first['id']} (Debian 12 (64-bit), {first['created']})" in said
    assert "another (build 13" in said
    assert run(**one(template="another"))["deployed"] == ["a"]


def test_a_template_that_is_not_ready_yet(run, double):
    template(double, name="new", id="new", isready=False)
    refused(run, double, {"template": "new"}, "template 'new' is not ready in this zone yet")


@pytest.mark.parametrize("wished", ["golden", "golden-id"])
@pytest.mark.parametrize(
    "fields",
    [
        {"ispublic": False, "project": "green"},
        {"ispublic": False, "account": "bob", "_sharedwith": ["green"]},
        {"ispublic": False, "account": "alice"},
    ],
    ids=["the project's", "shared with it", "the account's"],
)
def test_templates_in_a_project(run, double, wished, fields):
    template(double, name="golden", id="golden-id", **fields)
    wanted = {**one(template=wished), "project": "green"}
    wanted["security_group"]["peer_cidrs"] = ["10.200.0.0/24"]
    assert run(**wanted)["deployed"] == ["a"]
    assert double.machine("a")["templateid"] == "golden-id"
    assert run(**wanted)["changed"] is False


@pytest.mark.parametrize("wished", ["golden", "golden-id"])
def test_a_template_that_others_share_with_the_account(run, double, wished):
    template(double, name="golden", id="golden-id", ispublic=False, account="bob", _sharedwith=["alice"])
    assert run(**one(template=wished))["deployed"] == ["a"]


def test_a_template_of_strangers_is_none(run, double):
    template(double, name="golden", id="golden-id", ispublic=False, account="bob")
    refused(run, double, {"template": "golden"}, "Template 'golden' not found or not visible to this API key")


# Hypervisors


def masters(*members, **fields):
    wanted = {**wish(), "spread": ["mesos_master", "zookeeper"], **fields}
    wanted["machines"] = [machine(name, groups=["mesos_master"]) for name in members] + [
        machine("s", groups=["mesos_slave"])
    ]
    return wanted


def test_masters_are_kept_on_different_hypervisors(run, double):
    told = run(check_mode=True, **masters("a", "b", "c"))
    assert (told["failed"], names(double, "affinitygroup")) == (False, [])
    done = run(**masters("a", "b", "c"))
    assert told["diff"] == done["diff"]
    [group] = double.cloud.rows["affinitygroup"]
    assert (group["name"], group["type"]) == ("aurora-cluster-blue-mesos_master", "host anti-affinity")
    members = {name: [row["name"] for row in double.machine(name)["affinitygroup"]] for name in "abcs"}
    assert members == {"a": [group["name"]], "b": [group["name"]], "c": [group["name"]], "s": []}
    again = run(**masters("a", "b", "c"))
    assert (again["changed"], again["warnings"]) == (False, [])
    assert run(**removal())["failed"] is False
    assert double.cloud.rows["affinitygroup"] == []


def test_one_master_needs_no_such_group(run, double):
    run(**masters("a"))
    assert double.cloud.rows["affinitygroup"] == []


def test_machines_that_were_there_before_are_told(run, double):
    run(**wish("a", "b"))
    result = run(**{**wish("a", "b"), "spread": ["mesos_slave"]})
    assert [text.split(".")[0] for text in result["warnings"]] == [
        f"{name} differs from its configuration in affinity groups (actual: none; configured: aurora-cluster-blue-mesos_slave)"
        for name in "ab"
    ]


def test_a_group_of_that_name_that_somebody_else_made(run, double):
    double.cloud.add(
        "affinitygroup", {"name": "aurora-cluster-blue-mesos_master", "type": "host affinity", "account": "alice"}
    )
    result = run(**masters("a", "b"))
    assert "already exists and does not belong to this cluster" in result["msg"]
    assert writes(double) == []


def test_a_cloud_without_affinity_groups_can_be_cleaned_up(run, double):
    run(**wish("a"))
    text = '{"errorcode": 432, "errortext": "The given command does not exist"}'
    double.server.intercept = lambda command, params: (
        (432, "application/json", f'{{"listaffinitygroupsresponse": {text}}}')
        if command == "listAffinityGroups"
        else None
    )
    assert run(**removal())["failed"] is False
