# SPDX-License-Identifier: GPL-3.0-or-later
"""The module against a double of Exoscale: growing, shrinking, repairing, removing."""

from __future__ import annotations

import base64
import gzip
import hashlib
import threading

import pytest
from doubles.exoscale import Fault
from doubles.exoscale.catalogue import BOOKWORM
from doubles.exoscale.wishes import PUBLIC_KEY, machine, names, removal, wish, writes

ANOTHER_KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAABAgMEBQYHCAkKCwwNDg8QERITFBUWFxgZGhscHR4f me"
LABELS = {"aurora_cluster": "blue", "aurora_role": "mesos_slave"}


def test_a_set_from_nothing_and_again(run, double):
    first = run(**wish("a", "b"))
    assert (first["failed"], first["changed"], first["deployed"]) == (False, True, ["a", "b"])
    row = double.instance("a")
    group = double.cloud.by_name("security-group", "blue")
    assert (row["state"], row["ssh-keys"], row["security-groups"]) == (
        "running",
        [{"name": "blue"}],
        [{"id": group["id"]}],
    )
    assert (row["labels"], row["disk-size"]) == (LABELS, 50)
    assert first["machines"][0]["address"] == row["public-ip"]

    double.cloud.calls.clear()
    again = run(**wish("a", "b"))
    assert (again["failed"], again["changed"], again["diff"]) == (False, False, {"before": {}, "after": {}})
    assert writes(double) == []
    assert again["machines"] == first["machines"]
    assert again["warnings"] == []


def test_check_mode_says_exactly_what_happens_and_changes_nothing(run, double):
    asked = wish("a", "b", spread=["mesos_slave"])
    asked["machines"][0]["networks"] = ["backend"]
    told = run(check_mode=True, **asked)
    assert writes(double) == []
    done = run(**asked)
    assert told["diff"] == done["diff"]
    assert (told["changed"], told["deployed"]) == (True, done["deployed"])
    facts = done["diff"]["after"]["a"]
    assert (facts["state"], facts["tags"]) == ("running", LABELS)
    assert run(check_mode=True, **asked)["diff"]["after"] == {}


def test_labels_are_there_from_the_first_moment(run, double):
    seen = []

    def look(operation, call):
        if operation == "create-instance":
            seen.append(call.body["labels"])

    double.server.intercept = look
    run(**wish("a"))
    assert seen == [LABELS]
    assert "update-instance" not in double.cloud.calls


def test_operations_run_side_by_side(run, double):
    """Each deployment ends only when all six have begun."""
    together = threading.Barrier(6)
    double.cloud.seconds["create-instance"] = lambda name: together.wait(timeout=120) * 0
    assert run(**wish(*"abcdef"))["deployed"] == list("abcdef")


def test_grow_and_shrink(run, double):
    run(**wish("a", "b"))
    assert run(**wish("a", "b", "c"))["deployed"] == ["c"]
    kept = run(**wish("a"))
    assert (kept["changed"], names(double)) == (False, ["a", "b", "c"])
    assert any("no longer in the cluster configuration" in text for text in kept["warnings"])
    shrunk = run(**wish("a", purge=True))
    assert (shrunk["destroyed"], names(double)) == (["b", "c"], ["a"])


def test_what_is_stopped_is_started(run, double):
    run(**wish("a", "b"))
    double.instance("b")["state"] = "stopped"
    result = run(**wish("a", "b"))
    assert (result["started"], result["deployed"], double.instance("b")["state"]) == (["b"], [], "running")


def test_a_failed_deployment_leaves_the_others_and_the_second_run_finishes(run, double):
    double.cloud.faults.append(Fault("create-instance", "No hypervisor has room", name="b"))
    first = run(**wish("a", "b", "c"))
    assert (first["failed"], first["deployed"]) == (True, ["a", "c"])
    assert first["failed_parts"]["b"] == (
        "Exoscale create-instance failed: No hypervisor has room (failure, unavailable). Exoscale has insufficient capacity: try "
        "again later, or use a different zone, a smaller offering or smaller anti-affinity groups."
    )
    # What is left of a machine that was never made goes at once.
    assert (first["destroyed"], names(double)) == ([], ["a", "c"])
    second = run(**wish("a", "b", "c"))
    assert (second["failed"], second["deployed"], second["destroyed"]) == (False, ["b"], [])
    assert [row["state"] for row in double.cloud.rows["instance"]] == ["running"] * 3


def test_an_operation_that_times_out_says_what_to_do(run, double):
    double.cloud.faults.append(Fault("create-instance", "", reason="unknown", outcome="timeout"))
    failed = run(**wish("a"))
    assert failed["failed_parts"]["a"].endswith(
        "(timeout, unknown). The operation timed out on the Exoscale side. Run again to check the result."
    )


@pytest.mark.slow
@pytest.mark.usefixtures("idle_clock")
def test_an_operation_that_stays_pending_is_taken_up_by_the_next_run(run, double):
    go = threading.Event()
    double.cloud.seconds["create-instance"] = lambda name: go.wait(120) * 0
    first = run(job_timeout=1, **wish("a"))
    assert "timed out after" in first["failed_parts"]["a"]
    assert double.instance("a")["labels"] == LABELS
    go.set()
    second = run(**wish("a"))
    assert (second["failed"], second["deployed"], names(double)) == (False, [], ["a"])


@pytest.mark.parametrize(("groups", "role"), [(["zookeeper"], {"aurora_role": "zookeeper"}), ([], {})])
def test_labels_that_change_are_given_and_others_stay(run, double, groups, role):
    run(**wish("a"))
    double.instance("a")["labels"]["mine"] = "yes"
    asked = wish("a")
    asked["machines"][0].update(groups=groups, tags={"rack": "r1"})
    told = run(check_mode=True, **asked)
    assert run(**asked)["diff"] == told["diff"]
    labels = {"aurora_cluster": "blue", "rack": "r1", "mine": "yes", **role}
    assert double.instance("a")["labels"] == told["diff"]["after"]["a"]["tags"] == labels
    assert run(**asked)["changed"] is False


def test_private_networks_are_joined_by_new_machines_and_by_those_there_are(run, double):
    run(**wish("a"))
    asked = wish("a", "b")
    for one in asked["machines"]:
        one["networks"] = ["backend"]
    told = run(check_mode=True, **asked)
    done = run(**asked)
    assert (done["failed"], told["diff"]) == (False, done["diff"])
    assert done["diff"]["after"]["private networks"] == {"a": "attached to backend", "b": "attached to backend"}
    leases = double.cloud.by_name("private-network", "backend")["leases"]
    assert {lease["instance-id"] for lease in leases} == {double.instance(name)["id"] for name in "ab"}
    assert run(**asked)["changed"] is False


def test_a_machine_that_exists_is_put_into_the_groups_it_is_wanted_in(run, double):
    """Such as one that was made by hand and got the cluster's label."""
    default = double.cloud.by_name("security-group", "default")
    double.cloud.add("security-group", {"name": "web", "description": "", "rules": []})
    double.add_instance("a", labels=LABELS, security_groups=[{"id": default["id"]}])
    asked = wish("a", "b")
    asked["machines"][0]["security_groups"] = ["default", "web"]
    told = run(check_mode=True, **asked)
    assert writes(double) == []
    done = run(**asked)
    assert (done["failed"], done["deployed"], told["diff"]) == (False, ["b"], done["diff"])
    assert done["diff"]["after"]["security groups"] == {"a": "attached to blue, web"}
    groups = [double.cloud.by_id("security-group", group["id"]) for group in double.instance("a")["security-groups"]]
    assert sorted(group["name"] for group in groups) == ["blue", "default", "web"]
    assert "security groups" not in "".join(done["warnings"])
    assert run(**asked)["changed"] is False


def test_a_group_that_nobody_asked_for_stays_and_is_told(run, double):
    default = double.cloud.by_name("security-group", "default")
    double.add_instance("a", labels=LABELS, security_groups=[{"id": default["id"]}])
    result = run(**wish("a"))
    assert len(double.instance("a")["security-groups"]) == 2
    assert any(
        "a has extra security groups (actual: blue, default; configured: blue)" in text for text in result["warnings"]
    )
    assert "destroy" not in "".join(result["warnings"])


def test_a_network_that_cannot_be_joined_is_told_and_joined_by_the_next_run(run, double):
    asked = wish("a")
    asked["machines"][0]["networks"] = ["backend"]
    double.cloud.faults.append(Fault("attach-instance-to-private-network", "no lease", reason="busy"))
    first = run(**asked)
    assert (
        first["deployed"],
        "Could not complete attachment of a to private network backend: Exoscale attach" in first["msg"],
    ) == (
        ["a"],
        True,
    )
    second = run(**asked)
    assert (second["failed"], second["changed"], second["deployed"]) == (False, True, [])


def test_three_masters_share_no_hypervisor(run, double):
    double.cloud.hypervisors = 3
    asked = {**wish("agent"), "spread": ["mesos_master", "mesos_slave"]}
    asked["machines"] += [machine(f"m{number}", groups=["mesos_master"]) for number in (1, 2, 3)]
    assert run(**asked)["failed"] is False
    (group,) = double.cloud.rows["anti-affinity-group"]
    assert group["name"] == "aurora-cluster-blue-mesos_master"
    apart = [row["name"] for row in double.cloud.rows["instance"] if row["anti-affinity-groups"]]
    assert sorted(apart) == ["m1", "m2", "m3"]
    assert run(**asked)["changed"] is False
    assert run(**removal())["failed"] is False
    assert double.cloud.rows["anti-affinity-group"] == []


def test_a_machine_that_was_there_before_its_anti_affinity_group_is_told(run, double):
    run(**wish("a"))
    result = run(**wish("a", "b", spread=["mesos_slave"]))
    assert result["deployed"] == ["b"]
    assert any(
        "a differs from its configuration in affinity groups (actual: none; configured: aurora-cluster-blue-mesos_slave)"
        in one
        for one in result["warnings"]
    )


def test_an_anti_affinity_group_of_the_users_own_is_told_only_where_it_is_missing(run, double):
    double.cloud.add("anti-affinity-group", {"name": "mine", "description": ""})
    asked = wish("a", "b", spread=["mesos_slave"])
    asked["machines"][0]["affinity_groups"] = ["mine"]
    run(**asked)
    assert run(**asked)["warnings"] == []
    asked["machines"][1]["affinity_groups"] = ["mine"]
    (warning,) = run(**asked)["warnings"]
    assert warning.startswith(
        "b differs from its configuration in affinity groups (actual: aurora-cluster-blue-mesos_slave; configured: "
    )


def test_the_newest_template_of_a_name_is_taken_and_an_older_one_is_no_difference(run, double):
    old, new = [row["id"] for row in double.cloud.rows["template"] if row["name"] == BOOKWORM][:2]
    first = run(**wish("a"))
    assert double.instance("a")["template"]["id"] == new
    assert first["templates"]["ch-gva-2"][BOOKWORM] == {
        "id": new,
        "name": BOOKWORM,
        "created": "2026-10-01T00:00:00Z",
        "of": 2,
    }
    double.instance("a")["template"]["id"] = old
    # Older builds may not be listed any more.
    double.cloud.by_id("template", old)["_listed"] = False
    result = run(**wish("a"))
    assert (result["changed"], result["warnings"]) == (False, [])


def test_what_differs_and_cannot_be_changed_is_told(run):
    run(**wish("a"))
    asked = wish("a")
    asked["machines"][0]["offering"] = "standard.large"
    result = run(**asked)
    assert result["changed"] is False
    assert (
        "a differs from its configuration in offering (actual: standard.small; configured: standard.large)"
        in result["warnings"][0]
    )


def test_groups_keys_disk_and_user_data_of_one_machine(run, double):
    run(**wish("other", cluster="green", key_pair={"name": "green", "public_key": ANOTHER_KEY}))
    asked = wish()
    asked["machines"] = [
        machine("a", root_disk=100, key_pair="green", security_groups=["default"], user_data="#cloud-config\n")
    ]
    run(**asked)
    row = double.instance("a")
    groups = sorted(double.cloud.by_id("security-group", group["id"])["name"] for group in row["security-groups"])
    assert (row["disk-size"], row["ssh-keys"], groups) == (100, [{"name": "green"}], ["blue", "default"])
    assert base64.b64decode(row["user-data"]) == b"#cloud-config\n"


def test_long_user_data_is_compressed(run, double):
    text = "#cloud-config\n" + "# again\n" * 5000
    run(**{**wish(), "machines": [machine("a", user_data=text)]})
    assert gzip.decompress(base64.b64decode(double.instance("a")["user-data"])).decode() == text


def test_a_machine_in_another_zone_is_found(run, double):
    run(**wish("a"))
    asked = wish("a")
    asked["machines"][0]["zone"] = "de-fra-1"
    result = run(**asked)
    assert (result["deployed"], names(double)) == ([], ["a"])
    assert "a differs from its configuration in zone (actual: ch-gva-2; configured: de-fra-1)" in result["warnings"][0]


def test_all_of_a_cluster_goes_and_nothing_else(run, double):
    run(**wish("a", "b"))
    double.add_instance("stranger")
    told = run(check_mode=True, **removal())
    done = run(**removal())
    assert (done["failed"], done["diff"], done["destroyed"]) == (False, told["diff"], ["a", "b"])
    assert (names(double), names(double, "ssh-key"), names(double, "security-group")) == (["stranger"], [], ["default"])
    assert run(**removal())["changed"] is False


def test_a_group_or_key_that_others_use_stays(run, double):
    run(**wish("a"))
    group = double.cloud.by_name("security-group", "blue")
    double.add_instance("stranger", security_groups=[{"id": group["id"]}], ssh_keys=[{"name": "blue"}])
    result = run(**removal())
    assert (result["failed"], names(double)) == (False, ["stranger"])
    assert names(double, "security-group") == ["blue", "default"]
    assert len(result["warnings"]) == 2


def test_the_rules_are_exactly_the_wanted_ones(run, double):
    run(**wish("a"))
    group = double.cloud.by_name("security-group", "blue")
    told = {
        (rule["protocol"], rule.get("start-port"), rule.get("network") or rule["security-group"]["name"])
        for rule in group["rules"]
    }
    assert told == {
        ("tcp", 22, "203.0.113.0/24"),
        ("tcp", 5050, "203.0.113.0/24"),
        ("tcp", 1, "blue"),
        ("udp", 1, "blue"),
        ("icmp", None, "blue"),
    }
    everyone = {"flow-direction": "ingress", "protocol": "tcp", "start-port": 22, "end-port": 22}
    # The same one twice, which has two ids.
    for ident in ("7b0bbb1c-3a0c-4b0e-8a55-1f3c8d3a9a11", "7b0bbb1c-3a0c-4b0e-8a55-1f3c8d3a9a12"):
        group["rules"].append({**everyone, "id": ident, "network": "0.0.0.0/0"})
    result = run(**wish("a"))
    assert "tcp 22 from 0.0.0.0/0" in result["diff"]["before"]["security group blue"]
    assert [rule for rule in group["rules"] if rule.get("network") == "0.0.0.0/0"] == []
    assert len(group["rules"]) == 5


def test_a_public_key_that_is_there_by_another_name_is_used_and_stays(run, double):
    run(**wish("a"))
    run(**wish("b", cluster="green"))
    assert double.instance("b")["ssh-keys"] == [{"name": "blue"}]
    run(**removal(cluster="green"))
    assert names(double, "ssh-key") == ["blue"]


def test_answers_that_say_more_make_no_difference(run, double):
    first = run(**wish("a"))
    double.cloud.terse = False
    again = run(**wish("a"))
    assert (again["changed"], again["machines"]) == (False, first["machines"])


def test_the_zones_option_saves_calls(run, double):
    run(zones=["ch-gva-2"], **wish("a"))
    double.cloud.calls.clear()
    run(zones=["ch-gva-2"], **wish("a"))
    assert double.cloud.calls["list-instances"] == 1


@pytest.mark.parametrize(
    ("told", "goes"),
    [("SHA256:lvfXQGJ7wqYc3kVsGA0OfPFZr7N2vV6VzTnLMDUMMY", False), ("own", True), ("opaque", False)],
)
def test_fingerprints_of_other_forms(run, double, told, goes):
    run(**wish("a"))
    digest = hashlib.sha256(base64.b64decode(PUBLIC_KEY.split()[1])).digest()
    own = f"SHA256:{base64.b64encode(digest).decode().rstrip('=')}"
    double.cloud.rows["ssh-key"][0]["fingerprint"] = own if told == "own" else told
    again = run(**wish("a"))
    assert again["failed"] is told.startswith("SHA256")
    run(**removal())
    assert names(double, "ssh-key") == ([] if goes else ["blue"])


@pytest.mark.slow
@pytest.mark.parametrize("state", ["absent", "present"])
@pytest.mark.usefixtures("idle_clock")
def test_instances_that_an_earlier_run_destroys_are_waited_for(run, double, state):
    """Until they are gone they hold their anti-affinity group and their room."""
    asked = wish("a", "b", spread=["mesos_slave"])
    run(**asked)
    double.cloud.hypervisors = 2
    go = threading.Event()
    double.cloud.seconds["delete-instance"] = lambda name: go.wait(120) * 1  # and one more second
    assert "timed out after" in run(**removal(job_timeout=1))["msg"]
    go.set()
    result = run(**(asked if state == "present" else removal()))
    assert (result["failed"], names(double)) == (False, ["a", "b"] if state == "present" else [])
