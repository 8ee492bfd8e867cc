# SPDX-License-Identifier: GPL-3.0-or-later
"""What the module refuses, with nothing changed and one sentence that says what to do."""

from __future__ import annotations

import base64
import json
import os
import re

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._exoscale import client
from doubles.exoscale import Fault
from doubles.exoscale.wishes import machine, removal, wish, writes

# What no compression makes shorter.
NOISE = os.urandom(30000).hex()


@pytest.mark.parametrize(
    ("fields", "text"),
    [
        ({"zone": "ch-gva-1"}, "a: Zone 'ch-gva-1' not found or not visible to this API key. Similar names: ch-gva-2"),
        (
            {"offering": "Medium"},
            "Offering 'Medium' not found or not visible to this API key. Similar names: standard.medium.",
        ),
        ({"offering": "gpu.large"}, "offering gpu.large is not enabled for your organisation. Ask Exoscale support"),
        (
            {"offering": "standard.tiny", "least_memory": 2048},
            "has only 1024 MB of memory, but 2048 MB is required. Offerings with enough memory: standard.small",
        ),
        (
            {"template": "Debian"},
            "Template 'Debian' not found or not visible to this API key. Similar names: Linux Debian",
        ),
        (
            {"root_disk": 5},
            "root_disk (5 GB) must be between 10 and 51200 GB for template Linux Debian 12 (Bookworm) 64-bit",
        ),
        ({"networks": ["frankfurt"]}, "Private network 'frankfurt' not found or not visible to this API key"),
        ({"security_groups": ["nobody"]}, "Security group 'nobody' not found"),
        ({"affinity_groups": ["nobody"]}, "Anti-affinity group 'nobody' not found"),
        ({"key_pair": "nobody"}, "Key pair 'nobody' not found"),
        (
            {"user_data": NOISE},
            "bytes after compression and encoding, which exceeds Exoscale's 32768-byte limit. Shorten user_data",
        ),
        (
            {"user_data": {"packages": ["curl"]}},
            "a: user_data must be a string. Use a YAML block scalar (`user_data: |`) with `#cloud-config`",
        ),
        ({"tags": {"cost": ["a"]}}, "'cost'"),
        (
            {"tags": {"aurora_cluster": "green"}},
            "are set automatically from `cluster` and `groups`. Remove these two tags",
        ),
        ({"name": "a_b"}, "invalid machine name. Use up to 63 letters, digits and hyphens"),
        (
            {"tags": {"site": "ch/gva"}},
            "a: tag 'site': 'ch/gva' is not a valid Exoscale label value: use up to 128 letters, digits and symbols (* + !",
        ),
        ({"tags": {"site": "two words"}}, "'two words' is not a valid Exoscale label value"),
        ({"tags": {"rack": 7}}, "'7' is not a valid Exoscale label value"),
        ({"tags": {"owner": "Zoë"}}, "'Zoë' is not a valid Exoscale label value"),
        (
            {"tags": {"site": "x" * 129}},
            "up to 128 letters, digits and symbols (* + ! - _ ?), not starting with a digit",
        ),
        ({"groups": ["g" * 64, "h" * 64]}, f"a: groups: '{'g' * 64}+{'h' * 64}' is not a valid Exoscale label value"),
        ({"groups": ["ungrouped"]}, "a: groups: 'ungrouped' is not a valid inventory group name"),
    ],
)
def test_a_wish_that_cannot_be_fulfilled(run, double, fields, text):
    result = run(**{**wish(), "machines": [machine(**{"name": "a", "groups": ["mesos_slave"], **fields})]})
    assert result["msg"].startswith("Nothing was changed in the cloud:\n- ")
    assert text in result["msg"]
    assert writes(double) == []


def test_networks_of_one_name_are_told_apart(run, double):
    network = double.cloud.by_name("private-network", "backend")
    another = "11111111-1111-4111-8111-111111111111"
    double.cloud.add("private-network", {**network, "id": another, "description": "the new one"})
    network["description"] = "the old one"
    said = run(**{**wish(), "machines": [machine("a", networks=["backend"])]})["msg"]
    assert f"{network['id']} (the old one)" in said
    assert f"{another} (the new one)" in said


def test_all_that_is_wrong_is_told_at_once(run):
    machines = [machine("a", zone="nowhere"), machine("b", template="none"), machine("b")]
    assert run(**{**wish(), "machines": machines})["msg"].count("\n- ") == 3
    machines += [
        machine("c", offering=None, user_data={"packages": []}),
        machine("d", tags={"site": "a/b"}, template=""),
        machine("e", groups=["all"], zone=None),
    ]
    odd = {"security_group": {"name": "blue"}, "key_pair": {"name": "blue", "public_key": "ssh-rsa AAAA"}}
    said = run(**{**wish(), "machines": machines, **odd})["msg"]
    assert said.count("\n- ") == 11, said


def test_a_strangers_machine_has_the_name(run, double):
    double.add_instance("a")
    result = run(**wish("a"))
    assert "a: zone ch-gva-2 already has a machine with this name" in result["msg"]
    assert "Use a different name, or tag the existing machine with aurora_cluster=blue" in result["msg"]
    assert writes(double) == []


def test_another_cluster_has_the_name(run, double):
    run(**wish("a", cluster="green"))
    double.cloud.calls.clear()
    said = run(**wish("a"))["msg"]
    assert "that belongs to cluster green. Use a different name" in said
    # Who gives it another tag hands it over, and its own cluster makes it anew.
    assert "tag" not in said
    assert writes(double) == []


@pytest.mark.parametrize(
    ("options", "text"),
    [
        (
            {"secret": "another"},
            "Invalid request signature (403). Check the API key (from option `key`) and its secret, and make sure the key's role permits",
        ),
        ({"secret": ""}, "Missing Exoscale API secret. Set `secret` (or EXOSCALE_API_SECRET)."),
        ({"endpoint": "http://127.0.0.1:1/v2"}, "Connection refused. Check the endpoint"),
        ({"endpoint": "exoscale"}, "for option `endpoint`. Expected a URL such as"),
        ({"endpoint": "https://[fe80::1/v2"}, "for option `endpoint`. Expected a URL such as"),
        ({"timeout": 0.1}, "Expected a number of seconds (at least 1)."),
        ({"endpoint": "http://127.0.0.1:80a/v2"}, "Check the endpoint, HTTPS_PROXY, HTTP_PROXY and NO_PROXY."),
        ({"endpoint": "http://exoscale..invalid/v2"}, "Check the endpoint, HTTPS_PROXY, HTTP_PROXY and NO_PROXY."),
        ({"zones": ["gva"]}, "Zone 'gva' not found"),
        ({"zones": ["de-fra-1"]}, "a: zone ch-gva-2 is not listed in `zones`"),
    ],
)
def test_a_connection_that_is_wrong(run, monkeypatch, options, text):
    monkeypatch.setattr("time.sleep", lambda seconds: None)
    result = run(**{**wish("a"), **options})
    assert text in result["msg"]
    assert "Traceback" not in str(result)


def test_user_data_that_a_refusal_quotes_is_not_told(run, double):
    text = "#cloud-config\npassword: TOPSECRET\n"
    quoted = base64.b64encode(text.encode()).decode()
    said = json.dumps({"message": f"Invalid user-data {quoted}"})
    double.server.intercept = lambda operation, call: (
        (400, "application/json", said) if operation == "create-instance" else None
    )
    result = run(**{**wish(), "machines": [machine("a", user_data=text)]})
    assert "Invalid user-data ********" in result["failed_parts"]["a"]
    assert quoted not in str(result)


def test_a_proxy_with_a_typo_is_told_without_its_password(run, monkeypatch):
    monkeypatch.setenv("http_proxy", "http://me:pass/word@proxy:3128")
    monkeypatch.setenv("no_proxy", "")
    result = run(**wish("a"))
    assert "or a proxy URL is malformed" in result["msg"]
    assert "pass" not in str(result)


def test_a_key_whose_role_only_reads(run, double):
    result = run(user="reader", **wish("a"))
    assert "its secret, and make sure the key's role permits register-ssh-key." in result["msg"]
    assert result["changed"] is False


@pytest.mark.parametrize(
    ("operation", "left"),
    [
        ("list-anti-affinity-groups", "Anti-affinity groups"),
        ("get-anti-affinity-group", None),
        ("list-security-groups", "The security group"),
        ("list-ssh-keys", "The key pair"),
        ("list-instance-types", None),
        ("list-templates", None),
    ],
)
def test_what_a_role_forbids_to_look_up_keeps_no_machine(run, double, operation, left):
    run(**wish("a", "b", spread=["mesos_slave"]))
    double.cloud.faults.append(Fault(operation, "Forbidden by role policy", 403, where="call", times=None))
    done = run(**removal())
    assert (done["failed"], done["destroyed"]) == (False, ["a", "b"])
    assert [warning.split(" may have been left behind in the cloud. Exoscale ")[0] for warning in done["warnings"]] == [
        left
    ] * bool(left)


@pytest.mark.parametrize(
    ("document", "said"),
    [
        (
            {"title": "Bad Request", "errors": [{"pointer": "#/name", "detail": "too short"}]},
            "Bad Request: #/name: too short",
        ),
        ({"title": "Conflict", "status": 400}, "Conflict"),
        ({"title": "Bad Request", "detail": "required key [id] not found"}, "required key [id] not found"),
        ({"errors": {"labels": ["no comma", "no blank"]}}, "labels: no comma; no blank"),
        ({"errors": [str(number) for number in range(7)]}, "0; 1; 2; 3; 4 and 2 more"),
    ],
)
def test_a_refusal_tells_its_reason_in_whatever_form_it_comes(run, double, document, said):
    """That of RFC 9457 among them."""
    double.server.intercept = lambda operation, call: (
        (400, "application/problem+json", json.dumps(document)) if operation == "create-instance" else None
    )
    assert run(**wish("a"))["failed_parts"]["a"].startswith(f"Exoscale create-instance failed: {said} (400).")


def test_a_damaged_public_key_makes_no_machine_and_keeps_none(run, double):
    run(**wish("a"))
    damaged = {"key_pair": {"name": "blue", "public_key": "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIE me"}}
    double.cloud.calls.clear()
    refused = run(**{**wish("a", "b"), **damaged})["msg"]
    assert "- public_key: the value is truncated or corrupt: copy the whole key again" in refused
    assert writes(double) == []
    done = run(**{**removal(), **damaged})
    assert (done["failed"], done["destroyed"]) == (False, ["a"])
    assert (
        "Keeping key pair blue because there is no valid public key to verify its fingerprint against ("
        in done["warnings"][0]
    )


def test_a_limit_that_is_reached(run, double):
    double.cloud.limit = 1
    result = run(**wish("a", "b"))
    assert result["deployed"] == ["a"]
    assert result["failed_parts"]["b"].endswith(
        "(409). The organisation has reached its quota: delete unused resources, or ask Exoscale to increase the quota."
    )


def test_a_limit_of_requests_is_no_quota(run, double):
    text = json.dumps({"message": "API rate limit exceeded, retry after 400 s"})
    double.server.intercept = lambda operation, call: (429, "application/json", text)
    assert run(**wish("a"))["msg"].endswith("(429). Run fewer concurrent API clients in this organisation.")


def test_one_machine_takes_the_place_of_another_at_the_limit(run, double):
    run(**wish("a", "b"))
    double.cloud.limit = 2
    double.cloud.seconds["delete-instance"] = 0.3
    result = run(**wish("a", "c", purge=True))
    assert (result["failed"], result["destroyed"], result["deployed"]) == (False, ["b"], ["c"])


def test_a_machine_that_is_protected(run, double):
    run(**wish("a", "b"))
    double.instance("a")["_protected"] = True
    result = run(**removal())
    assert result["destroyed"] == ["b"]
    assert "exo compute instance update NAME --protection=false" in result["failed_parts"]["a"]
    assert double.cloud.by_name("security-group", "blue")


@pytest.mark.parametrize(
    ("groups", "text"),
    [
        (
            {"security_group": {"name": "default", "admin_cidrs": ["203.0.113.0/24"]}},
            "group default already exists and does not belong to this cluster",
        ),
        ({"security_group": {"name": "blue", "admin_cidrs": ["203.0.113.1/24"]}}, "did you mean 203.0.113.0/24?"),
        ({"security_group": {"name": "blue", "admin_cidrs": []}}, "admin_cidrs is empty"),
        ({"key_pair": {"name": "blue", "public_key": "nonsense"}}, "the value is not an SSH public key"),
        ({"key_pair": {"name": "blue"}}, "key pair blue not found in the cloud, and public_key is not set"),
    ],
)
def test_who_gets_in_is_wrong(run, double, groups, text):
    assert text in run(**{**wish("a"), **groups})["msg"]
    assert writes(double) == []


def test_nine_masters_cannot_be_kept_apart(run, double):
    result = run(**wish(*(f"m{number}" for number in range(9)), spread=["mesos_slave"]))
    assert "aurora-cluster-blue-mesos_slave would have 9 machines, but Exoscale allows at most 8" in result["msg"]
    assert writes(double) == []


def test_an_anti_affinity_group_of_somebody_else(run, double):
    double.cloud.add("anti-affinity-group", {"name": "aurora-cluster-blue-mesos_slave", "description": "mine"})
    assert "already exists and does not belong to this cluster" in run(**wish("a", "b", spread=["mesos_slave"]))["msg"]


@pytest.mark.parametrize(
    "answer",
    [
        (200, "text/html", "<title>Login</title>"),
        (200, "application/json", "[]"),
        (200, "application/json", '{"instances": 3}'),
        (200, "application/json", '{"instances": ["web"]}'),
        (500, "application/json", "{}"),
        (400, "application/json", '{"message": {"a": 1}}'),
    ],
)
def test_an_answer_nobody_understands_is_no_traceback(run, double, answer, monkeypatch):
    monkeypatch.setattr("time.sleep", lambda seconds: None)
    double.server.intercept = lambda operation, call: answer if operation == "list-instances" else None
    result = run(**wish("a"))
    assert (result["failed"], result["changed"], writes(double)) == (True, False, [])
    assert re.match(r"Exoscale list-instances failed: .*\.$", result["msg"])


def test_odd_rows_are_read_as_far_as_they_go(run, double):
    run(**wish("a"))
    odd = {"template": "x", "instance-type": None, "ssh-keys": [3], "security-groups": "none", "private-networks": {}}
    row = {**double.instance("a"), **odd}
    answer = {"instances": [{"id": 7, "labels": 3}, {key: row[key] for key in row if not key.startswith("_")}]}
    double.server.intercept = lambda operation, call: (
        (200, "application/json", json.dumps(answer))
        if (operation, call.zone) == ("list-instances", "ch-gva-2")
        else None
    )
    result = run(**wish("a"))
    assert (result["failed"], result["changed"], result["warnings"]) == (False, False, [])


def test_a_library_that_sends_in_another_way_is_told_before_anything_is_changed(run, double, monkeypatch):
    """Its requests would have no time limit."""

    class Newer(client.Library):
        def __init__(self, *arguments, **more):
            super().__init__(*arguments, **more)
            self._send = self.http_client
            del self.http_client

    monkeypatch.setattr(client, "Library", Newer)
    assert "is not compatible with this collection. Install the tested version" in run(**wish("a"))["msg"]
    assert writes(double) == []


def test_a_missing_library_is_one_sentence(run, monkeypatch):
    monkeypatch.setattr(client, "HAS_LIBRARY", False)
    result = run(**wish("a"))
    assert result["msg"].startswith("Failed to import the required Python library (exoscale)")
    assert "\n" not in result["msg"]


def test_a_zone_that_does_not_answer_is_named(run, double, monkeypatch):
    monkeypatch.setattr("time.sleep", lambda seconds: None)
    dead = {"name": "at-vie-1", "api-endpoint": "http://127.0.0.1:1/v2"}
    monkeypatch.setattr(
        client.Exoscale, "zones", lambda self: [{"name": "ch-gva-2", "api-endpoint": double.endpoint}, dead]
    )
    result = run(**wish("a"))
    assert "cannot reach http://127.0.0.1:1/v2" in result["msg"]
    assert writes(double) == []


@pytest.mark.parametrize(
    ("zones", "text"),
    [
        ([], "the response has no valid zone list"),
        ([{"api-endpoint": "http://127.0.0.1:1/v2"}], "the response has no valid zone list"),
        ([{"name": "de-fra-1"}], "the response has no endpoint for zone de-fra-1"),
    ],
)
def test_zones_that_are_not_told_do_not_hide_machines(run, double, zones, text):
    real = double.server.answer
    double.server.answer = lambda method, target, *more: (
        (200, "application/json", json.dumps({"zones": zones}))
        if target.endswith("/zone")
        else real(method, target, *more)
    )
    assert text in run(**removal())["msg"]


@pytest.mark.parametrize("listed", ["anti-affinity-group", "security-group", "template", "instance-type", "ssh-key"])
def test_rows_that_lack_something_are_no_reason_to_fail(run, double, listed):
    """Names and ids that are missing, or no texts, among those that are good."""
    real = double.server.answer

    def answer(method, target, *more):
        status, kind, text = real(method, target, *more)
        if method == "GET" and target.partition("?")[0].endswith(f"/{listed}"):
            document = json.loads(text)
            [rows] = document.values()
            rows[:0] = [None, {}, {"name": None}, {"id": [], "name": "x"}, {"id": "x", "name": [None]}]
            text = json.dumps(document)
        return status, kind, text

    double.server.answer = answer
    asked = wish("a", "b", spread=["mesos_slave"])
    assert run(**asked)["deployed"] == ["a", "b"]
    assert run(**asked)["changed"] is False
    assert run(**removal())["destroyed"] == ["a", "b"]


def told(double, path, key, change):
    """Let the listing at `path` have the rows under `key` changed."""
    real = double.server.answer

    def answer(method, target, *more):
        status, kind, text = real(method, target, *more)
        if method == "GET" and target.partition("?")[0].endswith(path):
            text = json.dumps({key: [{**row, **change(row)} for row in json.loads(text)[key]]})
        return status, kind, text

    double.server.answer = answer


@pytest.mark.parametrize(
    "fields",
    [
        {"state": "Running"},
        {"security-groups": [{"name": "blue"}]},
        {"template": {"id": [1]}},
        {"template": {"id": "no uuid"}},
        {"ssh-keys": [{"name": ["blue"]}]},
    ],
    ids=str,
)
def test_a_machine_that_is_told_in_another_way_is_the_same(run, double, fields):
    run(**wish("a"))
    told(double, "/instance", "instances", lambda row: fields)
    result = run(**wish("a"))
    double.server.violations.clear()
    assert (result["failed"], result["changed"], result["warnings"]) == (False, False, [])


def test_a_machine_without_a_name_is_not_made_again(run, double):
    run(**wish("a"))
    told(double, "/instance", "instances", lambda row: {"name": None})
    assert "so a may already exist" in run(**wish("a"))["msg"]
    assert len(double.cloud.rows["instance"]) == 1


def test_rules_that_are_written_another_way_are_the_same(run, double):
    def written(rule):
        ports = {key: str(rule[key]) for key in ("start-port", "end-port") if key in rule}
        network = {"network": f" {rule['network']}"} if "network" in rule else {}
        return {**rule, **ports, **network, "protocol": rule["protocol"].upper()}

    run(**wish("a"))
    told(double, "/security-group", "security-groups", lambda row: {"rules": list(map(written, row.get("rules", [])))})
    assert run(**wish("a"))["changed"] is False


@pytest.mark.parametrize("memory", ["8 GB", None, 4.0 * 1024**3])
def test_memory_that_is_not_known_to_be_too_little(run, double, memory):
    told(double, "/instance-type", "instance-types", lambda row: {"memory": memory})
    asked = wish("a")
    asked["machines"][0]["least_memory"] = 1024
    assert run(**asked)["deployed"] == ["a"]


@pytest.mark.parametrize(("document", "text"), [({}, "has no operation ID"), ({"message": "no room"}, "no room")])
def test_a_change_that_is_no_operation_is_told(run, double, document, text):
    double.server.intercept = lambda operation, call: (
        (200, "application/json", json.dumps(document)) if operation == "create-instance" else None
    )
    result = run(**wish("a"))
    assert text in result["failed_parts"]["a"]
    assert "Run again to check the result" in result["failed_parts"]["a"]
