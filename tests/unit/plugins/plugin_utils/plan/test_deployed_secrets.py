# SPDX-License-Identifier: GPL-3.0-or-later
"""Which machines are asked about the cluster's secrets, and when a controller is refused."""

from __future__ import annotations

import os
from pathlib import Path

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._look import secret_marks
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan import deployed_secrets
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.deployed_secrets import (
    compare_secrets,
    list_witnesses,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.secrets import Secrets

GROUPS = {"zookeeper": ["zk1", "zk2"], "mesos_slave": ["agent"]}
OTHER = "tls with the secrets 00000000_00000000"


@pytest.fixture
def store(tmp_path):
    return Secrets(str(tmp_path / "secrets"))


def describe(store, level="tls", **more):
    return {"level": level, "directory": store.directory, "given": {}, "replacing": False, **more}


def answer(**marks):
    return {"_common_machine": {"deployed_with": {"marks": marks, "issuers": {}}}}


def make_mark(store):
    return f"tls with the secrets {store.identity()}_{store.identify_authority()}"


def test_the_marks_are_read_from_the_files_that_the_roles_write():
    for component, path in secret_marks.SETTINGS.items():
        assert (
            f"environment_file: {path}\n"
            in (Path(__file__).parents[5] / f"roles/{component}/vars/main.yml").read_text()
        )


def test_a_first_deployment_passes_and_generates_nothing(store):
    hostvars = {"zk1": answer(), "zk2": answer(), "agent": answer()}
    assert (list_witnesses(hostvars, GROUPS, describe(store)), compare_secrets(hostvars, GROUPS, describe(store))) == (
        [],
        "",
    )
    assert not os.path.exists(store.directory)


def test_the_ensembles_count_more_than_an_agent(store):
    hostvars = {"zk1": {}, "zk2": {}, "agent": answer(mesos_slave=OTHER)}
    assert compare_secrets(hostvars, GROUPS, describe(store)) == ""
    assert list_witnesses(hostvars, GROUPS, describe(store)) == ["zk1", "zk2"]
    silent = [{"__witness": "zk1"}, {"__witness": "zk2"}]
    assert "deployed on agent: " in compare_secrets(hostvars, GROUPS, describe(store), silent)
    asked = [silent[0], {"__witness": "zk2", **answer(zookeeper=make_mark(store))["_common_machine"]}]
    assert compare_secrets(hostvars, GROUPS, describe(store), asked) == ""


def test_without_any_answer_the_run_warns(store, monkeypatch):
    monkeypatch.setattr(deployed_secrets, "warn", (warnings := []).append)
    hostvars, silent = {"zk1": {}, "zk2": answer(), "agent": answer()}, [{"__witness": "zk1"}]
    assert compare_secrets(hostvars, GROUPS, describe(store), silent) == ""
    assert warnings == ["Cannot check that this controller has the cluster's secrets, because zk1 did not answer."]


def test_without_any_answer_a_machine_that_has_secrets_is_left_alone(store, tmp_path, monkeypatch):
    monkeypatch.setattr(secret_marks, "CREDENTIALS", str(credentials := tmp_path / "credentials.json"))
    monkeypatch.setattr(secret_marks, "SETTINGS", {})
    credentials.write_text("{}")
    hostvars = {"zk1": {}, "tools": {"_common_machine": {"deployed_with": secret_marks.read_marks()}}}
    groups = {"zookeeper": ["zk1"], "aurora_cluster": ["zk1", "tools"]}
    said = compare_secrets(hostvars, groups, describe(store), [{"__witness": "zk1"}])
    assert "zk1 did not answer. The run could replace the secrets on tools." in said


def test_each_difference_is_named_and_only_rotate_passes(store):
    def compare(mark, **more):
        return compare_secrets({"zk1": answer(zookeeper=mark), "zk2": {}}, GROUPS, describe(store, **more))

    mark, before_tls = make_mark(store), f"authentication with the secrets {store.identity()}"
    assert [compare(mark), compare(f"{mark} (step accept from none)"), compare(OTHER, replacing=True)] == ["", "", ""]
    assert "has other passwords" in compare(mark, given={"operator": "another"})
    assert "has another CA certificate" in compare(f"{mark}0")
    os.unlink(store.path("ca.crt"))
    assert ("lacks the CA certificate" in compare(mark), compare(before_tls)) == (True, "")


def test_the_authority_of_a_balancer_counts_in_a_cluster_that_is_not_secured(store, tmp_path, monkeypatch):
    (tmp_path / "balancer.pem").write_text("".join(store.certificate("front.balancer", ["front"])))
    monkeypatch.setattr(secret_marks, "BALANCER_CERTIFICATES", f"{tmp_path}/*.pem")
    machine = {"deployed_with": secret_marks.read_marks()}
    hostvars = {"front": {"cluster_balancer_certificates": {"*": "authority"}, "_common_machine": machine}}
    groups, second = {"cluster_balancer": ["front"]}, Secrets(f"{tmp_path}/second")
    assert compare_secrets(hostvars, groups, describe(store, "none")) == ""
    assert f"delete {tmp_path}/balancer.pem" in compare_secrets(hostvars, groups, describe(second, "none"))


@pytest.mark.parametrize("differing", ["agent1", "agent7"])
def test_the_check_of_one_agent_reads_only_itself_and_the_witnesses(store, differing):
    groups = {"mesos_slave": [f"agent{number}" for number in range(10)]}
    hostvars = {f"agent{number}": answer() for number in (0, 1, 2, 7)}  # reading another agent raises KeyError
    assert compare_secrets(hostvars, groups, describe(store), only_for="agent7") == ""
    hostvars[differing] = answer(mesos_slave=OTHER)
    assert f"deployed on {differing}: " in compare_secrets(hostvars, groups, describe(store), only_for="agent7")


def test_during_a_rotation_one_agent_does_not_read_all_machines(store):
    agents = [f"agent{number}" for number in range(10)]
    groups = {"mesos_slave": agents, "aurora_cluster": agents}
    hostvars = {f"agent{number}": answer() for number in (0, 1, 2, 7)}  # reading another agent raises KeyError
    assert compare_secrets(hostvars, groups, describe(store, replacing=True), only_for="agent7") == ""


def test_rotate_refuses_a_whole_set_once_no_member_has_it(store):
    def compare(mark, **more):
        hostvars = {"zk1": answer(zookeeper=OTHER), "zk2": answer(zookeeper=mark), "agent": answer()}
        hostvars["agent"]["_common_machine"]["deployed_with"]["former"] = [retired]
        groups = {**GROUPS, "aurora_cluster": [*hostvars]}
        return compare_secrets(hostvars, groups, describe(store, replacing=True, **more))

    retired = store.identity()
    assert "has retired the passwords" in compare(OTHER)
    assert (compare(make_mark(store)), compare(OTHER, given={"operator": "edited"})) == ("", "")
    os.unlink(store.path("agent"))
    assert (compare(OTHER), store.missing()) == ("", ["agent"])
