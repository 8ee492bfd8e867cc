# SPDX-License-Identifier: GPL-3.0-or-later
"""A removed login does not stay valid without a warning on a machine that a run leaves out."""

from __future__ import annotations

from pathlib import Path

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils import _job_roles
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan import plan
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.logins import SHIRO, describe_left_out
from members import member

GROUPS = {"mesos_slave": ["agent1", "agent2"], "aurora_scheduler": ["aurora1"]}


def agent(how: str = "") -> dict:
    changes = _job_roles.describe_changes({}, [], {_job_roles.LOGINS: how} if how else {})
    return {"daemons": {}, "job_roles": {"changes": changes}}


def scheduler(how: str = "") -> dict:
    return {"daemons": {"aurora-scheduler.service": {"differs": {SHIRO: how} if how else {}}}}


@pytest.mark.parametrize(
    ("looks", "places"),
    [
        (
            {"mesos_slave": {"agent1": agent("content")}, "aurora_scheduler": {"aurora1": scheduler("content")}},
            "mesos_slave on agent2",
        ),
        ({"aurora_scheduler": {"aurora1": scheduler("content")}}, "mesos_slave on agent1, agent2"),
        ({"mesos_slave": {"agent2": agent("content")}}, "mesos_slave on agent1 and aurora_scheduler on aurora1"),
    ],
)
def test_the_machines_that_keep_the_former_logins_are_named(looks, places):
    assert f"this run leaves out {places}. " in describe_left_out(looks, GROUPS, "")
    assert describe_left_out(looks, GROUPS, "secure") == ""


def test_the_removal_of_the_last_role_counts_too(monkeypatch):
    monkeypatch.setattr(_job_roles, "find_stale", lambda *_arguments: [_job_roles.LOGINS])
    assert "mesos_slave on agent2" in describe_left_out({"mesos_slave": {"agent1": agent()}}, GROUPS, "")


@pytest.mark.parametrize("how", ["", "missing", "mode"])
def test_no_warning_if_no_login_is_revoked(how):
    looks = {"mesos_slave": {"agent1": agent(how)}, "aurora_scheduler": {"aurora1": scheduler(how)}}
    assert describe_left_out(looks, GROUPS, "") == ""


def test_no_warning_in_a_whole_run():
    agents = {host: agent("content") for host in GROUPS["mesos_slave"]}
    looks = {"mesos_slave": agents, "aurora_scheduler": {"aurora1": scheduler("content")}}
    assert describe_left_out(looks, GROUPS, "") == ""


@pytest.mark.parametrize(("records", "warned"), [({}, True), ({"restore": {}}, True), ({"rotate": {}}, False)])
def test_the_new_password_of_an_unfinished_rotation_is_no_changed_login(monkeypatch, records, warned):
    seen = member("aurora_scheduler", "leader", unit_differs={SHIRO: "content"})
    variables = {
        "ansible_facts": {"aurora_cluster_aurora_scheduler": seen},
        "_common_machine": {"deployed_with": {"unfinished": records}},
    }
    warnings: list[str] = []
    monkeypatch.setattr(plan, "warn", warnings.append)
    monkeypatch.setattr(plan.hosts_files, "differing", lambda *_: [])
    plan.cluster_plan({"aurora1": variables}, GROUPS, ["aurora1"], ["aurora_scheduler"])
    assert any("logins have changed" in warning for warning in warnings) == warned


def test_the_role_has_its_logins_in_that_file():
    assert (
        f"shiro_ini_path: {SHIRO}\n" in (Path(__file__).parents[5] / "roles/aurora_scheduler/vars/main.yml").read_text()
    )
