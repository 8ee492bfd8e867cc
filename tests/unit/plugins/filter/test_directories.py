# SPDX-License-Identifier: GPL-3.0-or-later
"""The directories of all components of a machine, and of those that it was a member of."""

from __future__ import annotations

from ansible_collections.aurora.cluster.plugins.plugin_utils._roles.directories import component_directories

MASTER = {"mesos_master_user": "mm", "mesos_master_work_dir": "/data/master"}


def test_a_machine_that_is_no_master_any_more_has_the_directories_of_one():
    groups = {"mesos_master": ["a"], "mesos_slave": ["a", "b"]}
    found = component_directories({"a": MASTER, "b": {"mesos_slave_work_dir": "/data/agent"}}, groups, "b")
    assert found == {
        "/var/lib/zookeeper": {"owner": "zookeeper", "group": "zookeeper", "mode": "0755"},
        "/data/master": {"owner": "mm", "group": "mm", "mode": "0750"},
        "/data/agent": {"owner": "root", "group": "root", "mode": "0755"},
        "/var/lib/aurora/scheduler/db": {"owner": "aurora", "group": "aurora", "mode": "0750"},
        "/var/lib/aurora/scheduler/backups": {"owner": "aurora", "group": "aurora", "mode": "0750"},
    }
