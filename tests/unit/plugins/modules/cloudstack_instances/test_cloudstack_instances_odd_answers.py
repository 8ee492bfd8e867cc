# SPDX-License-Identifier: GPL-3.0-or-later
"""Answers that no cloud should give and some do: the module says what they are, and makes nothing twice."""

from __future__ import annotations

import pytest
from doubles.cloudstack.told import ACCESS, GROUP, MACHINE, WISH, ZONE

# Listings that hide rows


@pytest.mark.parametrize(("counted", "listed"), [(2, 1), (3, 1), (1, 0), ("2", 1)])
def test_a_listing_that_hides_a_machine_stops_the_module(ask, world, counted, listed):
    rows = [{**MACHINE, "id": "other", "name": "other"}][:listed]
    world.answers["listVirtualMachines"] = {"count": counted, "virtualmachine": rows}
    result = ask()
    assert result["failed"]
    assert f"a total of {counted} but returned {listed}" in result["msg"]
    assert world.sent("deployVirtualMachine") == []


def test_pages_that_repeat_rows_and_hide_others_stop_the_module(ask, world):
    """apache/cloudstack#5316"""
    rows = [{**MACHINE, "id": str(number), "name": f"m{number}", "tags": []} for number in range(1000)]

    def page(params):
        first = 0 if params["page"] == "1" else 490
        return {"count": 1000, "virtualmachine": rows[first : first + 500] if int(params["page"]) < 3 else []}

    world.answers["listVirtualMachines"] = page
    result = ask()
    assert result["failed"]
    assert "a total of 1000 but returned 990" in result["msg"]
    assert world.sent("deployVirtualMachine") == []


@pytest.mark.parametrize("command", ["listSSHKeyPairs", "listSecurityGroups"])
def test_so_does_a_listing_of_what_would_be_made_twice(ask, world, command):
    world.answers[command] = {"count": 1}
    result = ask(**ACCESS)
    assert result["failed"]
    assert f"{command} failed: the API reported a total of 1 but returned 0" in result["msg"]
    assert world.sent("registerSSHKeyPair") == world.sent("createSecurityGroup") == []


def test_a_listing_in_which_names_are_looked_up_is_told(ask, world):
    world.answers["listServiceOfferings"]["count"] = 7
    result = ask()
    assert result["deployed"] == ["sample1"]
    assert any(
        "listServiceOfferings response is incomplete: the API reported a total of 7 but returned 1" in text
        for text in result["warnings"]
    )


@pytest.mark.parametrize(
    "said",
    [
        {"errortext": "Unable to do it"},
        {"message": "Unauthorized"},
        {"error": {"message": "No route"}},
        {"status": "error", "code": 500},
        {"count": 1, "response": {"virtualmachine": [MACHINE]}},
        {"virtualmachine": False},
        {"jobid": "7"},
    ],
    ids=str,
)
def test_an_answer_that_is_no_listing_is_not_taken_for_an_empty_one(ask, world, said):
    world.answers["listVirtualMachines"] = said
    result = ask()
    assert (result["failed"], world.sent("deployVirtualMachine")) == (True, [])
    assert result["msg"].startswith("CloudStack listVirtualMachines failed: ")


@pytest.mark.parametrize(
    ("fields", "text"),
    [
        (
            {"name": "SAMPLE1"},
            "is named SAMPLE1, which differs only in case. Host names are case-insensitive, so use the existing capitalisation",
        ),
        ({"name": None}, "The cloud API returned machine vm1 without a name, so sample1 may already exist"),
        ({"name": None, "id": None, "tags": None}, "so sample1 may already exist"),
        ({"zoneid": None, "tags": None}, "has a machine with this name (vm1) that does not belong to this cluster"),
    ],
)
def test_a_machine_that_may_be_the_wanted_one_is_not_made_again(ask, world, fields, text):
    world.machines({**MACHINE, **fields})
    assert text in ask()["msg"]
    assert world.sent("deployVirtualMachine") == []


@pytest.mark.parametrize(
    "fields",
    [{"name": None, "displayname": "sample1"}, {"tags": {"aurora_cluster": "blue"}}, {"keypairs": [{"name": "blue"}]}],
    ids=str,
)
def test_a_machine_that_is_told_in_another_way_is_the_same(ask, world, fields):
    world.machines({**MACHINE, **fields})
    world.answers["listSSHKeyPairs"] = {"count": 1, "sshkeypair": [{"name": "blue"}]}
    result = ask(key_pair=ACCESS["key_pair"])
    assert (result["failed"], result["changed"], result["warnings"]) == (False, False, [])


# No success


@pytest.mark.parametrize("success", ["false", False, "False"])
def test_a_refusal_that_comes_with_status_200_is_one(ask, world, success):
    mark = "86:59:86:ce:b3:0b:bc:3b:34:cd:0c:55:49:ef:ac:af"
    world.answers["listSSHKeyPairs"] = {"count": 1, "sshkeypair": [{"name": "blue", "fingerprint": mark}]}
    world.answers["deleteSSHKeyPair"] = {"success": success, "displaytext": "herp derp"}
    result = ask(state="absent", machines=None, **ACCESS)
    assert (result["failed"], result["changed"]) == (True, False)
    assert "deleteSSHKeyPair failed: herp derp" in result["failed_parts"]["key pair blue"]


def test_a_job_without_success_has_failed(ask, world):
    world.machines(MACHINE)
    result = {"success": False, "displaytext": "could not expunge"}
    world.answers["queryAsyncJobResult"] = {"jobid": "2", "jobstatus": 1, "jobresult": result}
    result = ask(state="absent", machines=None)
    assert (result["failed"], result["destroyed"], result["changed"]) == (True, [], False)
    assert "could not expunge" in result["failed_parts"]["sample1"]


def test_a_deployment_without_success_has_failed(ask, world):
    result = {"success": "false", "displaytext": "no host"}
    world.answers["queryAsyncJobResult"] = {"jobid": "1", "jobstatus": 1, "jobresult": result}
    result = ask()
    assert (result["failed"], result["deployed"]) == (True, [])
    assert "no host" in result["msg"]


# Deployments


@pytest.mark.parametrize(
    "ends",
    [
        {"virtualmachine": {"id": "vm1"}},
        {"id": "vm1"},
        {"virtualmachine": {"id": "vm1"}, "success": True, "note": {}},
        {"virtualmachine": {"id": "vm1", "name": "sample1"}},
    ],
)
def test_a_machine_whose_id_only_its_job_tells_gets_its_tags(ask, world, ends):
    world.answers["deployVirtualMachine"] = {"jobid": "1"}
    world.answers["queryAsyncJobResult"] = {"jobid": "1", "jobstatus": 1, "jobresult": ends}
    result = ask()
    assert result["deployed"] == ["sample1"]
    [tagged] = world.sent("createTags")
    assert (tagged["resourceids"], tagged["tags[0].value"]) == ("vm1", "blue")


def test_a_machine_whose_id_nobody_tells_is_not_passed_off_as_done(ask, world):
    world.answers["deployVirtualMachine"] = {"jobid": "1"}
    result = ask()
    assert (result["failed"], result["changed"], world.sent("createTags")) == (True, True, [])
    assert (
        "not tagged because the cloud API did not return the machine ID. Run again" in result["failed_parts"]["sample1"]
    )


def test_a_server_that_knows_fewer_details_is_asked_for_all(ask, world):
    text = (
        "The details parameter contains a non permitted value. The allowed values are [all, group, nics, stats, secgrp, tmpl, "
        "servoff, iso, volume, min]"
    )

    def listed(params):
        if "details" in params:
            return 431, {"errorcode": 431, "errortext": text}
        return {"count": 1, "virtualmachine": [MACHINE]}

    world.answers["listVirtualMachines"] = listed
    assert ask()["changed"] is False


@pytest.mark.parametrize("memory", [1024.0, "1024.0", None, "plenty"])
def test_memory_that_is_not_known_to_be_too_little(ask, world, memory):
    world.answers["listServiceOfferings"]["serviceoffering"][0]["memory"] = memory
    assert ask(machines=[{**WISH["machines"][0], "least_memory": 1024}])["deployed"] == ["sample1"]


def test_what_is_wished_by_its_id_needs_no_name(ask, world):
    world.answers["listSecurityGroups"] = {"count": 1, "securitygroup": [{"id": "g9"}]}
    assert ask(machines=[{**WISH["machines"][0], "security_groups": ["g9"]}])["deployed"] == ["sample1"]


# Rows that lack something


@pytest.mark.parametrize(
    "fields",
    [
        {"tags": [{"value": "x"}, *MACHINE["tags"]]},
        {"tags": [None, "x", *MACHINE["tags"]]},
        {"tags": [{"key": "note"}, *MACHINE["tags"]]},
        {"tags": MACHINE["tags"][0]},
        {"securitygroup": [{"name": "default"}]},
        {"securitygroup": [{}, None]},
        {"securitygroup": {"id": "x"}},
        {"nic": [None, {}]},
        {"nic": "none"},
        {"nic": [{"isdefault": "false"}]},
        {"keypair": None, "keypairs": None},
        {"group": None},
        {"affinitygroup": [None]},
        {"state": "RUNNING"},
        {"zoneid": 1, "zonename": None},
    ],
    ids=str,
)
def test_a_machine_that_lacks_something(ask, world, fields):
    world.machines({**MACHINE, **fields}, {"state": "Running"}, None, "x", {"id": "5"})
    world.answers["listSecurityGroups"] = {"count": 1, "securitygroup": [GROUP]}
    assert ask(**ACCESS)["failed"] is False
    assert world.sent("deployVirtualMachine") == []
    gone = ask(state="absent", machines=None, **ACCESS)
    assert (gone["failed"], gone["destroyed"]) == (False, ["sample1"])


@pytest.mark.parametrize(
    ("command", "rows"),
    [
        ("listSSHKeyPairs", [{}, None, {"fingerprint": "x"}]),
        ("listSecurityGroups", [{}, None, {"name": None}]),
        ("listZones", [{"name": "zone9"}, None, ZONE]),
        ("listServiceOfferings", [{"name": "x"}, None, {"id": "o1", "name": "Small", "memory": "1024"}]),
        ("listTemplates", [{"name": "x"}, "y", {"id": "t1", "name": "Debian 12", "created": 7}]),
    ],
)
def test_listings_with_rows_that_lack_something(ask, world, command, rows):
    world.answers["createSecurityGroup"] = {"securitygroup": GROUP}
    world.answers[command] = {"count": len(rows), command[4:-1].lower(): rows}
    assert ask(**ACCESS)["deployed"] == ["sample1"]


def test_a_machine_without_an_id_is_told_before_anything_is_done(ask, world):
    world.machines({name: value for name, value in MACHINE.items() if name != "id"} | {"state": "Stopped"})
    for options in ({}, {"state": "absent", "machines": None}):
        result = ask(**options)
        assert (
            "sample1: cannot manage this machine because the cloud API did not return the machine ID" in result["msg"]
        )
    assert world.sent("startVirtualMachine") == world.sent("destroyVirtualMachine") == []


def test_a_cloud_that_knows_no_shared_templates(ask, world):
    def listed(params):
        if params["templatefilter"] == "sharedexecutable":
            return 431, {"errorcode": 431, "errortext": "Invalid template filter"}
        return {"count": 1, "template": [{"id": "t1", "name": "Debian 13"}]}

    world.answers["listTemplates"] = listed
    assert "Template 'Debian 12' not found or not visible to this API key. Similar names: Debian 13." in ask()["msg"]


@pytest.mark.parametrize("project", [{"name": "web"}, {"id": None, "name": "web"}, None])
def test_a_project_without_an_id_is_none(ask, world, project):
    world.answers["listProjects"] = {"project": [project]}
    assert "project 'web' not found" in ask(project="web")["msg"].lower()


def test_a_shape_that_nobody_thought_of_is_still_a_sentence(ask, monkeypatch):
    from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack import provider

    monkeypatch.setattr(provider, "facts", lambda row: row["surprise"])
    result = ask()
    assert result["failed"] is False
    monkeypatch.setattr(provider, "list_machines", lambda *arguments, **params: [{}])
    result = ask()
    assert result["failed"]
    assert "Cannot process the cloud API response to listTemplates" in result["msg"]


# What is said


@pytest.mark.parametrize(
    ("said", "words"),
    [
        ([], "returned an array instead of a JSON object"),
        ([{"id": "z1"}], "returned an array instead of a JSON object"),
        (None, "returned null instead of a JSON object"),
        ("zones", "returned a string instead of a JSON object"),
        (7, "returned a number instead of a JSON object"),
        (
            (531, {"errorcode": 531, "errortext": "Cannot perform this operation, Zone is currently disabled"}),
            "use a different zone",
        ),
        (
            (535, {"errorcode": 535, "errortext": "Maximum number of resources reached"}),
            "The account has reached a resource limit",
        ),
        ((431, {"errorcode": 431, "errortext": ""}), "listZones failed: the server gave no reason (431)."),
        ((431, {}), "listZones failed: the server gave no reason (431)."),
        ((530, {"errorcode": 530, "cserrorcode": 4250, "errortext": "Internal"}), "(cserrorcode 4250)"),
    ],
)
def test_what_went_wrong_is_one_sentence(ask, world, said, words):
    world.answers["listZones"] = said
    result = ask()
    assert result["failed"]
    assert words in result["msg"]
    assert "does not have the required permission" not in result["msg"]


def test_a_disabled_zone_is_told_before_anything_is_made(ask, world):
    world.answers["listZones"]["zone"][0]["allocationstate"] = "Disabled"
    result = ask(**ACCESS)
    assert "zone zone1 is disabled" in result["msg"]
    assert world.sent("registerSSHKeyPair") == []


@pytest.mark.parametrize("code", [431, 535])
def test_a_limit_that_stops_a_deployment(ask, world, code):
    text = "Maximum number of resources of type 'user_vm' for account name=alice has been exceeded."
    world.answers["deployVirtualMachine"] = (code, {"errorcode": code, "errortext": text})
    result = ask()
    assert "The account has reached a resource limit" in result["failed_parts"]["sample1"]
    assert result["changed"] is False


def test_a_name_that_a_stranger_has_in_the_network(ask, world):
    text = "The vm with hostName sample1 already exists in the network domain: null; network=Ntwk[204|Guest|7]"
    world.answers["deployVirtualMachine"] = (431, {"errorcode": 431, "cserrorcode": 4350, "errortext": text})
    result = ask()
    assert "use a different name" in result["failed_parts"]["sample1"]


@pytest.mark.parametrize("protection", [True, "true"])
def test_a_machine_that_is_protected_is_told_before_anything_goes(ask, world, protection):
    world.machines({**MACHINE, "deleteprotection": protection}, {**MACHINE, "id": "vm2", "name": "sample2"})
    result = ask(state="absent", machines=None)
    assert "sample1: machine vm1 has delete protection enabled" in result["msg"]
    assert world.sent("destroyVirtualMachine") == []


def test_a_protection_that_only_the_refusal_tells(ask, world):
    world.machines(MACHINE)
    text = "Instance [id = vm1, name = sample1] has delete protection enabled and cannot be deleted."
    world.answers["destroyVirtualMachine"] = (431, {"errorcode": 431, "errortext": text})
    result = ask(state="absent", machines=None)
    assert "disable its delete protection in the cloud" in result["failed_parts"]["sample1"]


def test_what_was_made_before_a_refusal_is_a_change(ask, world):
    world.answers["createSecurityGroup"] = (431, {"errorcode": 431, "errortext": "no"})
    result = ask(**ACCESS)
    assert (result["failed"], result["changed"], len(world.sent("registerSSHKeyPair"))) == (True, True, 1)


def test_servers_that_tell_no_count_are_asked_twice_and_no_more(ask, world):
    for said in world.answers.values():
        said.pop("count", None)
    world.answers["listVirtualMachines"] = {"virtualmachine": [MACHINE]}
    assert ask()["changed"] is False
    for command in ("listZones", "listServiceOfferings", "listVirtualMachines"):
        assert len(world.sent(command)) == 2
    filters = [params["templatefilter"] for params in world.sent("listTemplates")]
    assert sorted(filters) == sorted(["executable", "sharedexecutable", "self"] * 2)
