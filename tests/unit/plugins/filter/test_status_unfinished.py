# SPDX-License-Identifier: GPL-3.0-or-later
"""What status advises while a rotate or a restore has not finished."""

from __future__ import annotations

import pytest
import test_status_causes
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations import backup
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations.status import cluster_status
from members import GROUP
from test_status_causes import GROUPS, diagnose, put

cluster = test_status_causes.cluster


def record(cluster, playbook, hosts=GROUP, **variables):
    for host in hosts:
        records = cluster[host]["_common_machine"].setdefault("deployed_with", {}).setdefault("unfinished", {})
        records[playbook] = {"variables": variables}


def list_commands(cluster):
    return [command.removeprefix("ansible-playbook aurora.cluster.") for command in diagnose(cluster)[1] if command]


@pytest.fixture
def saved(tmp_path):
    (tmp_path / backup.MANIFEST).write_text('{"cluster": "example", "made": "noon", "components": {}, "files": {}}')
    return str(tmp_path)


def test_an_unfinished_rotation_is_a_problem_and_takes_the_place_of_site(cluster):
    record(cluster, "rotate", "c", rotate_over_tasks="true")
    assert diagnose(cluster)[0] == ["A run of aurora.cluster.rotate has not finished"]
    put(cluster, "c", "mesos_master", "down", unit_active=False)
    assert list_commands(cluster) == ["rotate -e rotate_over_tasks=true"]
    assert not any("systemctl" in step for step in cluster_status(GROUPS, cluster, [])["advice"])


def test_what_would_stop_the_command_comes_first(cluster, saved):
    record(cluster, "restore", restore_from=saved)
    cluster["a"] = {"ansible_facts": {}, "_common_machine": {"unreachable": True, "msg": "No route to host"}}
    start, replace, finish = cluster_status(GROUPS, cluster, [])["advice"]
    assert (start.startswith("Start a"), "an empty machine of the same name" in replace) == (True, True)
    assert finish.endswith(f"aurora.cluster.restore -e restore_from={saved}")


def test_a_restore_goes_on_without_the_machines_that_it_had_left_out(cluster):
    record(cluster, "restore", restore_from="b", restore_gone="a")
    cluster["a"] = {"ansible_facts": {}, "_common_machine": {"unreachable": True, "msg": "No route to host"}}
    assert list_commands(cluster) == ["restore --limit '!a' -e restore_from=b -e restore_gone=a"]


def test_the_backup_is_not_restored_again_once_the_members_have_its_state(cluster, saved):
    record(cluster, "restore", restore_from=saved)
    record(cluster, "restore", "b")
    assert list_commands(cluster) == ["restore -e restore_from=a"]


@pytest.mark.parametrize("do_members_run", [True, False])
def test_an_agent_that_has_missed_the_end_brings_no_backup_back(cluster, saved, do_members_run):
    groups = {**dict.fromkeys(GROUPS, GROUP[:1]), "aurora_cluster": GROUP, "mesos_slave": GROUP}
    record(cluster, "restore", "c", restore_from=saved)
    for component in ("zookeeper", "mesos_master", "aurora_scheduler"):
        put(cluster, "a", component, "leader" if do_members_run else "down", unit_active=do_members_run)
    assert cluster_status(groups, cluster, [])["advice"][-1].endswith(f"={'a' if do_members_run else saved}")


def test_without_its_backup_a_restore_has_another_way_out(cluster):
    record(cluster, "restore", restore_from="/nowhere/example")
    [step] = cluster_status(GROUPS, cluster, [])["advice"]
    assert ("/nowhere/example is not on this controller" in step, step.endswith("restore_from=a")) == (True, True)


def test_retired_passwords_are_a_problem_only_beside_newer_ones(cluster):
    for host in GROUP:
        marks = {"zookeeper": "tls with the secrets aaaa_cccc"}
        cluster[host]["_common_machine"]["deployed_with"] = {"marks": marks, "former": ["aaaa"]}
    status = cluster_status(GROUPS, cluster, [])
    assert (status["problems"], status["warnings"][0].endswith("aurora.cluster.rotate")) == ([], True)
    for host in "ab":
        cluster[host]["_common_machine"]["deployed_with"]["marks"] = {"zookeeper": "tls with the secrets bbbb_cccc"}
    assert diagnose(cluster)[0] == ["c: has passwords that aurora.cluster.rotate has retired"]
    assert list_commands(cluster) == ["rotate"]
