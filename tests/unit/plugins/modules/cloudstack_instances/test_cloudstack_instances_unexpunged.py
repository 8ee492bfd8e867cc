# SPDX-License-Identifier: GPL-3.0-or-later
"""An ordinary user may not expunge. Names, ports and rules are free all the same when a run ends."""

from __future__ import annotations

import json
import re
import time

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.client import READS, CloudStack
from doubles.cloudstack import Fault
from doubles.cloudstack.gateway import ways
from doubles.cloudstack.limits import STORAGE, VOLUMES, set_limit
from doubles.cloudstack.wishes import machine, names, removal, wish, writes


class Killed(BaseException):
    pass


def alive(double):
    return {row["name"]: row["state"] for row in double.cloud.rows["machine"] if row["state"] != "Destroyed"}


def reached(double):
    return {
        row["name"]: port for (_address, port), (_one, row, _net, inner) in ways(double.cloud).items() if inner == 22
    }


def isolated(*machines, network="storage", **access):
    wanted = [machine(name, zone="advanced", networks=[network]) for name in machines]
    return {"cluster": "blue", "machines": wanted, "public_access": {"admin_cidrs": ["203.0.113.0/24"], **access}}


def forbid(double, *commands):
    double.cloud.faults += [Fault(command, "not available", 432, where="call", times=None) for command in commands]


@pytest.fixture
def kill(run, double, monkeypatch):
    """Run the module, and end it after so many changes. Return False if it needed no more."""
    send = CloudStack._once

    def kill(changes, **options):
        def send_or_die(client, command, params):
            if not command.startswith(READS) and client.changes >= changes:
                raise Killed
            return send(client, command, params)

        with monkeypatch.context() as patch:
            patch.setattr(CloudStack, "_once", send_or_die)
            try:
                assert run(**options)["failed"] is False
            except Killed:
                while not all(job["jobstatus"] for job in double.cloud.jobs.values()):
                    time.sleep(0.01)
                return True
        return False

    return kill


@pytest.mark.usefixtures("expunging")
def test_destroy_removes_the_untagged_machine_of_a_killed_run(run, kill, double):
    run(**wish("a"))
    assert kill(1, **wish("a", "b"))
    assert double.machine("b")["tags"] == []
    assert run(check_mode=True, **removal())["destroyed"] == ["a", "b"]
    done = run(**removal())
    assert (done["destroyed"], done["warnings"], names(double), names(double, "keypair")) == (["a", "b"], [], [], [])


def test_an_existing_machine_that_fails_to_start_stays(run, double):
    double.add_machine("big", offering="Huge", state="Stopped", tags={"aurora_cluster": "blue"})
    assert run(cluster="blue", machines=[machine("big", offering="Huge")])["failed"]
    assert alive(double) == {"big": "Stopped"}


@pytest.mark.parametrize("shows_destroyed", [False, True])
def test_destroy_names_what_stays_and_provision_follows_at_once(run, double, shows_destroyed):
    double.cloud.shows_destroyed = shows_destroyed
    double.cloud.add("instancegroup", {"name": "aurora-cluster-blue2", "account": "alice"})
    run(**wish("a", "b"))
    double.cloud.calls.clear()
    told = run(check_mode=True, **removal())
    assert writes(double) == []
    done = run(**removal())
    assert (told["diff"], told["warnings"]) == (done["diff"], done["warnings"])
    assert [name in done["warnings"][-1] for name in names(double) + names(double, "volume")] == [True] * 4
    assert (names(double, "instancegroup"), double.cloud.calls["destroyVirtualMachine"]) == (
        ["aurora-cluster-blue2"],
        2,
    )
    again = run(check_mode=True, **removal())
    assert (again["changed"], again["warnings"]) == (False, done["warnings"])
    assert run(**wish("a", "b"))["deployed"] == ["a", "b"]


@pytest.mark.parametrize("network", ["storage", "tier"])
@pytest.mark.parametrize(("method", "port"), [("port_forward", 2201), ("static_nat", 22)])
def test_the_only_machine_is_replaced_in_one_run(run, double, network, method, port):
    run(**isolated("a", network=network, method=method))
    wanted = {**isolated("b", network=network, method=method), "purge": True}
    told, done = run(check_mode=True, **wanted), run(**wanted)
    assert (done["failed"], told["diff"], reached(double)) == (False, done["diff"], {"b": port})
    assert len(double.cloud.rows["publicipaddress"]) == 1
    assert run(**wanted)["changed"] is False


@pytest.mark.slow
@pytest.mark.parametrize(
    ("options", "ports"),
    [
        ({**isolated("a", "c"), "purge": True}, {"a": 2201, "c": 2202}),
        ({"cluster": "blue", "state": "absent", "machines": [{"name": "b"}]}, {"a": 2201}),
        ({"cluster": "blue", "state": "absent"}, {}),
    ],
    ids=["replace", "one", "all"],
)
def test_a_run_that_is_killed_before_any_of_its_changes_is_finished_by_the_next(run, kill, double, options, ports):
    run(**isolated("a", "b"))
    before = json.dumps(double.cloud.rows)
    changes = 1
    while kill(changes, **options):
        assert run(**options)["failed"] is False
        assert (alive(double), reached(double)) == (dict.fromkeys(ports, "Running"), ports)
        assert sorted(row["startport"] for row in double.cloud.rows["firewallrule"]) == list(ports.values())
        assert len(double.cloud.rows["publicipaddress"]) == len(double.cloud.rows["instancegroup"]) == bool(ports)
        assert "b" not in names(double)
        double.cloud.rows.update(json.loads(before))
        changes += 1
    assert changes >= 4


@pytest.mark.slow
def test_a_killed_first_run_is_finished_and_destroy_names_an_address_that_missed_its_tag(run, kill, double):
    wanted, before = isolated("a", network="cluster"), json.dumps(double.cloud.rows)
    changes, untagged = 1, []
    while kill(changes, **wanted):
        assert (run(**wanted)["failed"], alive(double), reached(double)) == (False, {"a": "Running"}, {"a": 2201})
        said = " ".join(run(cluster="blue", state="absent")["warnings"])
        untagged += [f"{row['ipaddress']}, which may incur" in said for row in double.cloud.rows["publicipaddress"]]
        double.cloud.rows.clear()
        double.cloud.rows.update(json.loads(before))
        changes += 1
    assert untagged == [True]


@pytest.mark.parametrize("name", ["a", "a" * 48 + "-b", "a" * 63])
def test_provision_after_a_killed_destroy_gives_the_machine_its_name_back(run, kill, double, name):
    wanted = {"cluster": "blue", "machines": [machine(name)]}
    run(**wanted)
    assert kill(1, cluster="blue", state="absent")
    assert names(double)[0].startswith("gone-")
    done = run(purge=True, **wanted)
    assert (done["changed"], done["deployed"], done["destroyed"], names(double)) == (True, [], [], [name])


def test_a_rule_that_could_not_be_deleted_goes_with_the_next_run(run, double):
    run(**isolated("a", "b"))
    double.cloud.faults.append(Fault("deleteFirewallRule", "busy", 530))
    first = run(purge=True, **isolated("a"))
    assert (first["destroyed"], list(first["failed_parts"])) == (["b"], ["public access"])
    assert run(purge=True, **isolated("a"))["failed"] is False
    assert (reached(double), len(double.cloud.rows["firewallrule"])) == ({"a": 2201}, 1)


@pytest.mark.parametrize(
    "command", ["listCapabilities", "startVirtualMachine", "listInstanceGroups", "deleteInstanceGroup"]
)
def test_a_cloud_that_refuses_a_call_is_served_without_it(run, double, command):
    forbid(double, command)
    wanted = {"cluster": "blue", "machines": [machine("a")]}
    for options in (wanted, {"cluster": "blue", "state": "absent"}, wanted):
        done = run(**options)
        assert (done["failed"], done["deployed"] + done["destroyed"]) == (False, ["a"])
    assert alive(double) == {"a": "Running"}


def test_a_role_that_may_neither_start_nor_rename_deploys_in_one_step(run, double):
    forbid(double, "startVirtualMachine", "updateVirtualMachine")
    done = run(cluster="blue", machines=[machine("a")])
    assert (done["failed"], done["warnings"], names(double), alive(double)) == (False, [], ["a"], {"a": "Running"})


def test_a_cloud_that_refuses_startvm_deploys_in_one_step(run, double):
    double.cloud.faults.append(Fault("deployVirtualMachine", "Unknown parameter startvm", 431, where="call"))
    assert run(cluster="blue", machines=[machine("a")])["deployed"] == ["a"]
    assert alive(double) == {"a": "Running"}


def test_a_cloud_that_refuses_the_renaming_keeps_only_the_name(run, double):
    forbid(double, "updateVirtualMachine")
    run(**isolated("a"))
    done = run(purge=True, **isolated("b"))
    assert (done["failed"], done["destroyed"], reached(double)) == (False, ["a"], {"b": 2201})
    assert "The name a may be unusable" in done["warnings"][0]
    assert "destroyed but not yet expunged" in run(**isolated("a", "b"))["failed_parts"]["a"]


def test_a_failed_start_does_not_block_a_fixed_address(run, double):
    wanted = {
        "cluster": "blue",
        "machines": [machine("a", zone="advanced", networks=["storage"], address="10.202.0.9")],
    }
    double.cloud.faults.append(Fault("startVirtualMachine"))
    assert "stays stopped" in run(**wanted)["failed_parts"]["a"]
    assert run(**wanted)["started"] == ["a"]
    run(cluster="blue", state="absent")
    assert "A destroyed machine keeps its address" in run(**wanted)["msg"]


def test_a_machine_that_the_cloud_refuses_to_purge_can_be_kept(run, double):
    run(**isolated("a", "b"))
    double.cloud.faults.append(Fault("destroyVirtualMachine", "snapshot in progress", 530))
    assert "public access may be gone" in run(purge=True, **isolated("a"))["failed_parts"]["b"]
    assert names(double) == ["a", "b"]
    assert (run(**isolated("a", "b"))["deployed"], reached(double)) == ([], {"a": 2201, "b": 2202})


@pytest.mark.parametrize("shows_destroyed", [False, True])
def test_the_command_in_the_error_frees_the_name_of_a_destroyed_machine(run, double, shows_destroyed):
    double.cloud.shows_destroyed = shows_destroyed
    old = double.add_machine("a", state="Destroyed")
    command, *arguments = (
        re.search("`cs --post (.*?)`", run(**wish("a"))["msg"])[1].replace("=ID", f"={old['id']}").split()
    )
    params = dict(argument.split("=") for argument in arguments)
    double.server.execute_as(double.cloud.users["alice-key"], "POST", params, command)
    assert run(**wish("a"))["deployed"] == ["a"]


@pytest.mark.parametrize(("kind", "most"), [(VOLUMES, 3), (STORAGE, 40)])
def test_only_the_root_disk_of_a_destroyed_machine_counts_against_the_limits(run, double, kind, most):
    set_limit(double.cloud, "alice", kind, most)
    wanted = {"cluster": "blue", "machines": [machine("a", root_disk=10, disk_offering="Twenty")]}
    for _round in range(2):
        assert run(**wanted)["deployed"] == run(cluster="blue", state="absent")["destroyed"] == ["a"]
    assert [disk["state"] for disk in double.cloud.rows["volume"]] == ["Ready", "Destroy"] * 2
    assert "reached a resource limit" in run(**wanted)["msg"]
