# SPDX-License-Identifier: GPL-3.0-or-later
"""Machines of Exoscale as hosts: names, groups, addresses, users, and what it costs."""

from __future__ import annotations

import json

import pytest
from ansible.errors import AnsibleParserError
from doubles.exoscale import Fault

LABELS = {"aurora_cluster": "blue", "aurora_role": "zookeeper,mesos-master"}


@pytest.mark.parametrize("role", ["zookeeper+mesos_master", "zookeeper,mesos_master", "zookeeper mesos-master"])
def test_the_groups_of_a_machine_are_read_however_they_were_written(read, double, role):
    double.add_instance("master", labels={"aurora_cluster": "blue", "aurora_role": role})
    found = read()
    assert found.warnings == []
    assert (found.groups["zookeeper"], found.groups["mesos_master"]) == (["master"], ["master"])


def test_a_machine_is_a_host_with_groups_addresses_and_user(read, double):
    row = double.add_instance("master", labels=LABELS, network="backend")
    found = read()
    assert found.warnings == []
    assert found.names == ["master"]
    assert found.groups == {
        "exoscale": ["master"],
        "aurora_cluster": ["master"],
        "zookeeper": ["master"],
        "mesos_master": ["master"],
    }
    variables = found.vars("master")
    assert (variables["ansible_host"], variables["cluster_address"]) == (row["public-ip"], "10.42.0.10")
    assert variables["ansible_user"] == "debian"
    assert variables["exoscale_tags"] == LABELS
    assert variables["exoscale_offering"] == "standard.small"
    assert variables["exoscale_memory_mb"] == 2048
    assert variables["exoscale_template"] == "Linux Debian 12 (Bookworm) 64-bit"
    assert variables["exoscale_security_groups"] == ["default"]
    assert variables["exoscale_zone"] == "ch-gva-2"


def test_answers_that_say_more_say_the_same_and_cost_less(read, double):
    double.add_instance("master", labels=LABELS, network="backend")
    terse = read().vars("master")
    calls = sum(double.cloud.calls.values())
    double.cloud.calls.clear()
    double.cloud.terse = False
    assert read().vars("master") == terse
    assert (calls, sum(double.cloud.calls.values())) == (7, 4)


def test_zones_are_all_asked_or_the_named_ones(read, double):
    double.add_instance("geneva")
    double.add_instance("frankfurt", zone="de-fra-1")
    assert read().names == ["frankfurt", "geneva"]
    double.cloud.calls.clear()
    assert read(zones=["de-fra-1"]).names == ["frankfurt"]
    assert double.cloud.calls["list-instances"] == 1


def test_labels_and_states_select(read, double):
    double.add_instance("blue", labels=LABELS)
    double.add_instance("green", labels={"aurora_cluster": "green"})
    double.add_instance("stopped", labels=LABELS, state="stopped")
    assert read(tags={"aurora_cluster": "blue"}).names == ["blue", "stopped"], "a stopped member is still a member"
    assert read(tags={"aurora_cluster": "blue"}, states=["running"]).names == ["blue"]
    assert read(tags={"aurora_cluster": ["blue", "green"]}, states=["running"]).names == ["blue", "green"]
    assert read(exclude="labels.aurora_cluster == 'green'").names == ["blue"]


@pytest.mark.parametrize(
    ("preferences", "address"),
    [
        (["public"], "194.182.160.2"),
        (["private"], "10.42.0.10"),
        (["network:backend"], "10.42.0.10"),
        (["network:wire", "ipv6"], "2001:db8::7"),
    ],
)
def test_the_address_can_be_chosen(read, double, preferences, address):
    double.add_instance("a", network="backend", ipv6_address="2001:db8::7")
    assert read(ansible_host=preferences).vars("a")["ansible_host"] == address


def test_a_machine_without_private_network_talks_by_its_public_address(read, double):
    double.add_instance("a", network="wire")
    assert read().vars("a")["cluster_address"] == "194.182.160.2"


def test_another_user_can_be_said(read, double):
    double.add_instance("a")
    assert read(compose={"ansible_user": "'ops'"}).vars("a")["ansible_user"] == "ops"


def test_a_template_that_is_gone_leaves_the_machine(read, double):
    double.add_instance("a", template={"id": "11111111-1111-4111-8111-111111111111"})
    assert "ansible_user" not in read().vars("a")


@pytest.mark.parametrize(
    "forbidden",
    [
        ["get-template"],
        ["get-instance-type"],
        ["get-private-network"],
        ["get-private-network", "list-private-networks"],
        ["list-security-groups"],
        ["get-template", "list-security-groups"],
    ],
)
def test_what_a_role_forbids_to_look_up_costs_no_machine(read, double, forbidden):
    double.add_instance("a", network="backend")
    double.add_instance("b", zone="de-fra-1")
    for operation in forbidden:
        double.cloud.faults.append(Fault(operation, "Forbidden by role policy", 403, where="call", times=None))
    found = read()
    assert found.names == ["a", "b"]
    [warning] = found.warnings
    assert (
        f"The API rejected {', '.join(forbidden)}, so machine details such as private addresses and the login user may be missing."
        in warning
    )
    assert "the key's role permits" in warning


def test_odd_rows_cost_a_warning_and_never_the_others(read, double):
    double.add_instance("good")
    odd = {"template": 3, "instance-type": [], "labels": [1], "private-networks": "x", "security-groups": [2]}
    rows = [{"id": "7", "state": "running", "name": "odd", **odd}, "a machine", {"state": "running"}]

    def more(operation, call):
        if operation == "list-instances" and call.zone == "de-fra-1":
            return 200, "application/json", json.dumps({"instances": rows})
        return None

    double.server.intercept = more
    found = read()
    assert found.names == ["good", "odd"]
    assert len(found.warnings) == 3


@pytest.mark.parametrize(
    ("options", "text"),
    [
        ({"secret": "another"}, "Check the API key (from EXOSCALE_API_KEY) and its secret"),
        ({"zones": ["gva"]}, "zone 'gva' not found"),
        ({"tags": {"a": None}}, "has no value for 'a'"),
        ({"tags": {"a": True}}, "but YAML parsed the value as true. Quote the value"),
        ({"ansible_host": ["default"]}, "Valid entries: public, private, network:NETWORK, ipv6[:NETWORK]."),
        ({"hostnames": ["displayname"]}, "Valid entries: name, id, tag:KEY."),
        ({"endpoint": "{{ nothing }}"}, "cannot render the template in `endpoint`"),
        ({"filter_by_project": "x"}, "`filter_by_project` is not an option, and has no effect. Correct"),
        ({"zone": "x"}, "`zone` is not an option, and has no effect: did you mean zones? Correct"),
    ],
)
def test_what_is_wrong_is_one_sentence(read, double, options, text):
    with pytest.raises(AnsibleParserError) as error:
        read(**options)
    assert text.lower() in str(error.value).lower()


def test_a_zone_that_does_not_answer_is_named_and_hides_nothing(read, double, monkeypatch):
    monkeypatch.setattr("time.sleep", lambda seconds: None)
    double.add_instance("geneva")
    double.server.intercept = lambda operation, call: (503, "text/plain", "busy") if call.zone == "de-fra-1" else None
    with pytest.raises(AnsibleParserError, match="To skip zone de-fra-1, list only the other zones in `zones`"):
        read()
    assert read(zones=["ch-gva-2"]).names == ["geneva"]


def test_variables_beside_the_file_fill_in_key_and_label(read, double, monkeypatch, tmp_path):
    for name in ("KEY", "SECRET"):
        monkeypatch.delenv(f"EXOSCALE_API_{name}")
    double.add_instance("blue", labels=LABELS)
    double.add_instance("green")
    (tmp_path / "group_vars").mkdir()
    (tmp_path / "group_vars/all.yml").write_text("k: alice-key\ns: alice-secret\nc: blue\n")
    found = read(key="{{ k }}", secret="{{ s }}", tags={"aurora_cluster": "{{ c }}"})
    assert found.names == ["blue"]


@pytest.mark.parametrize(
    ("fields", "warnings"),
    [
        ({"state": None}, 1),
        ({"state": "Running"}, 0),
        ({"labels": {"aurora_role": None}}, 0),
        ({"template": {"id": {"a": 1}}, "security-groups": [{"id": [1]}], "private-networks": [{"id": {}}]}, 0),
        ({"template": {"id": "no uuid"}}, 0),
    ],
)
def test_fields_that_are_missing_or_odd_hide_no_machine(read, double, fields, warnings):
    row = {"id": "7", "state": "running", "name": "odd", "public-ip": "194.182.160.9", **fields}
    double.server.intercept = lambda operation, call: (
        (200, "application/json", json.dumps({"instances": [row] if call.zone == "de-fra-1" else []}))
        if operation == "list-instances"
        else None
    )
    found = read()
    double.server.violations.clear()
    assert (found.names, len(found.warnings)) == (["odd"], warnings)
    assert "None" not in found.groups


def test_an_unknown_option_gets_a_warning(read, double):
    said = [warning.partition(": ")[2] for warning in read(api_key="x").warnings]
    assert said == [
        "`api_key` is not an option, and has no effect: the equivalent of ngine_io's option is `key`.",
    ]


def test_a_latin_1_comment_in_netrc_does_not_matter(read, double, tmp_path, monkeypatch):
    (tmp_path / "netrc").write_bytes(b"# B\xfcro\n")
    monkeypatch.setenv("NETRC", str(tmp_path / "netrc"))
    double.add_instance("master", labels=LABELS)
    assert read().names == ["master"]
