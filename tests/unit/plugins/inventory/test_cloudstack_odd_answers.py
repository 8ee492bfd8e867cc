# SPDX-License-Identifier: GPL-3.0-or-later
"""Answers that no cloud should give and some do: the inventory lists what there is and says what is missing."""

from __future__ import annotations

import json

import pytest
from ansible.errors import AnsibleParserError
from doubles.cloudstack import Double


def listed(double, rows, count=None):
    """Let the listing of machines be these rows, and projects have none."""

    def intercept(command, params):
        if command != "listVirtualMachines":
            return None
        body = {"virtualmachine": rows} if "projectid" not in params else {}
        if count is not None and body:
            body["count"] = count
        return 200, "application/json", json.dumps({"listvirtualmachinesresponse": body})

    double.server.intercept = intercept


@pytest.mark.parametrize(("count", "names"), [(2, ["m1"]), ("3", ["m1"]), (1, [])])
def test_a_list_shorter_than_its_count_is_told(double, read, count, names):
    listed(double, [{"id": name, "name": name, "state": "Running"} for name in names], count)
    seen = read()
    assert seen.names == names
    short = [warning for warning in seen.warnings if "incomplete" in warning]
    assert short == [
        f"The listVirtualMachines response is incomplete: the API reported a total of {count} but returned {len(names)}. "
        "Run again, and contact your cloud provider if the problem persists."
    ]


def test_pages_that_repeat_rows_and_hide_others_are_told(double, read):
    """apache/cloudstack#5316: 1000 machines, of which the second page repeats ten and ten are on none."""
    for number in range(1000):
        double.add_machine(f"m{number:03}", address=f"10.{number // 250}.1.{number % 250 + 1}")
    rows = list(double.cloud.rows["machine"])

    def alter(command, answer):
        body = answer.get("listvirtualmachinesresponse", {})
        if body.get("virtualmachine", [{}])[0].get("name") == "m500":
            body["virtualmachine"] = rows[490:990]
        return answer

    double.server.alter = alter
    seen = read()
    assert len(seen.names) == 990
    assert any("the API reported a total of 1000 but returned 990" in warning for warning in seen.warnings)


def test_a_list_that_is_known_to_lack_something_is_not_kept(double, read, tmp_path):
    options = {"cache": True, "cache_plugin": "ansible.builtin.jsonfile", "cache_connection": str(tmp_path / "cache")}
    listed(double, [{"id": "m1", "name": "m1", "state": "Running"}], 2)
    assert read(**options).names == ["m1"]
    rows = [{"id": name, "name": name, "state": "Running"} for name in ("m1", "m2")]
    listed(double, rows, 2)
    assert read(**options).names == ["m1", "m2"]


def test_a_machine_without_a_name_is_not_blamed_on_conditions(double, read):
    listed(double, [{"state": "Running"}], 1)
    seen = read()
    assert seen.names == []
    [warning] = [warning for warning in seen.warnings if "hides" not in warning]
    assert "machine <unnamed> (no ID) has no usable host name" in warning


@pytest.mark.parametrize("option", ["include", "exclude"])
def test_a_condition_that_nothing_passes_is_named(double, read, option):
    double.add_machine("m")
    expression = "name == 'x'" if option == "include" else "name == 'm'"
    [warning] = read(**{option: expression}).warnings
    assert warning == f"No machines remain after filtering with `{option}` (1 checked)."


def test_a_machine_without_a_name_is_called_by_its_id(double, read):
    listed(double, [{"id": "84752707-aaaa", "state": "Running"}], 1)
    seen = read()
    assert seen.names == ["84752707-aaaa"]
    [warning] = seen.warnings
    assert "machine <unnamed> (84752707-aaaa) has no address" in warning


@pytest.mark.parametrize(
    ("said", "words"),
    [
        ([], "returned an array instead of a JSON object"),
        (None, "returned null instead of a JSON object"),
        ({"errorcode": 431, "errortext": ""}, "the server gave no reason (431)"),
        ({"errorcode": 531, "errortext": "no"}, "does not have the required permission"),
        ({"errorcode": 530, "cserrorcode": 4250, "errortext": "Internal"}, "(cserrorcode 4250)"),
    ],
)
def test_what_went_wrong_is_one_sentence(double, read, said, words):
    status = said["errorcode"] if isinstance(said, dict) else 200
    text = json.dumps({"listvirtualmachinesresponse": said})
    double.server.intercept = lambda command, params: (status, "application/json", text)
    with pytest.raises(AnsibleParserError) as caught:
        read(projects=["none"])
    assert words in str(caught.value)


def test_a_shape_that_nobody_thought_of_is_still_a_sentence(double, read, monkeypatch):
    from ansible_collections.aurora.cluster.plugins.inventory import cloudstack

    double.add_machine("m")
    monkeypatch.setattr(cloudstack, "facts", lambda row, forwards: row["surprise"])
    with pytest.raises(AnsibleParserError, match="cannot process the cloud API response") as caught:
        read()
    assert "surprise" not in str(caught.value)


def uncounted(body):
    return {key: value for key, value in body.items() if key != "count"}


def test_a_server_that_tells_no_count_is_asked_twice_for_each_listing(monkeypatch, read):
    with Double() as double:
        for name, value in double.environment().items():
            monkeypatch.setenv(name, value)
        double.add_machine("m")
        read(projects=["none"])
        with_count = double.cloud.calls["listVirtualMachines"]
        double.server.alter = lambda command, answer: {name: uncounted(body) for name, body in answer.items()}
        read(projects=["none"])
    assert (with_count, double.cloud.calls["listVirtualMachines"] - with_count) == (1, 2)


CARDS = [{"ipaddress": "10.0.0.5", "isdefault": False}, {"ipaddress": "10.0.0.6", "isdefault": True}]
SAMPLE = {"id": "a", "name": "m1", "state": "Running", "zoneid": "z", "nic": CARDS}


@pytest.mark.parametrize("state", [None, "", ["Running"]])
@pytest.mark.parametrize("states", [["running"], ["running", "stopped"]])
def test_a_machine_whose_state_is_not_told_is_listed_with_a_warning(double, read, state, states):
    listed(double, [{**SAMPLE, "state": state}])
    seen = read(states=states)
    assert seen.names == ["m1"]
    assert seen.warnings == ["machine 'm1' (a) has an unknown state; adding the machine to the inventory anyway."]


def test_a_machine_whose_zone_is_not_told_is_listed(double, read):
    listed(double, [{**SAMPLE, "zoneid": None}])
    assert read(zones=["basic"]).names == ["m1"]


def test_machines_whose_tags_are_not_told_are_missing_with_a_warning(double, read):
    listed(double, [{**SAMPLE, "tags": None}])
    seen = read(tags={"aurora_cluster": "blue"})
    assert seen.names == []
    assert "Skipping machines for which the cloud API returned no tags (1 in total)" in seen.warnings[0]


@pytest.mark.parametrize(
    "cards",
    [
        [{"ipaddress": "10.0.0.5", "isdefault": 0}, {"ipaddress": "10.0.0.6", "isdefault": 1}],
        [{"ipaddress": "10.0.0.5", "isdefault": "no"}, {"ipaddress": "10.0.0.6", "isdefault": "yes"}],
        [{"ipaddress": None}, {"ipaddress": "10.0.0.6"}],
    ],
)
def test_the_default_card_however_it_is_marked(double, read, cards):
    listed(double, [{**SAMPLE, "nic": cards}])
    assert read().vars("m1")["ansible_host"] == "10.0.0.6"


@pytest.mark.parametrize(
    ("tags", "known"),
    [
        ({"aurora_role": "agent"}, {"aurora_role": "agent"}),
        ({"key": "aurora_role", "value": "agent"}, {"aurora_role": "agent"}),
        ([{"key": "count", "value": 0}, {"key": "aurora_role", "value": ["agent"]}], {"count": "0", "aurora_role": ""}),
    ],
)
def test_tags_of_any_shape(double, read, tags, known):
    listed(double, [{**SAMPLE, "tags": tags}])
    seen = read()
    assert seen.vars("m1")["cloudstack_tags"] == known
    assert ("agent" in seen.groups) == (known["aurora_role"] == "agent")


def test_a_machine_without_an_id_that_every_listing_has_is_one(double, read):
    row = {key: value for key, value in SAMPLE.items() if key != "id"}
    text = json.dumps({"listvirtualmachinesresponse": {"count": 1, "virtualmachine": [row]}})
    double.server.intercept = lambda command, params: (200, "application/json", text)
    assert read().names == ["m1"]
