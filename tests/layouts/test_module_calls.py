# SPDX-License-Identifier: GPL-3.0-or-later
"""The module calls of the clusters that tests/bench measures. test_playbooks.py holds those of a smaller cluster in CI."""

from __future__ import annotations

import itertools
import json
from collections.abc import Iterator
from pathlib import Path

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.role_defaults import default
from deb_files import make_deb
from layouts import interruptions
from layouts.inventories import Layout
from layouts.pretend import Machines
from layouts.runs import Run

GROUPS = {
    "zookeeper": ["zookeeper1"],
    "mesos_master": ["mesos-master"],
    "mesos_slave": ["mesos-slave1", "mesos-slave2"],
    "aurora_scheduler": ["aurora-scheduler"],
    "devtools": ["devtools1"],
}
NAMES = [name for names in GROUPS.values() for name in names]
ADDRESSES = {name: f"192.0.2.{number}" for number, name in enumerate(NAMES, start=1)}
PACKAGES = {
    "mesos": "mesos_master_package_version",
    "aurora-scheduler": "aurora_scheduler_package_version",
    "aurora-executor": "mesos_slave_executor_package_version",
    "aurora-tools": "devtools_package_version",
}
FIRST_CALLS, UNCHANGED_CALLS = 70, 14
OPERATION_CALLS = {"plan": 6, "status": 12, "site": 8, "backup": 27}
# From a restore's stop to the schedulers' start. The commands are the stop and two swaps.
GAP_CALLS = [
    *(("command", 9), ("component_files", 3), ("component_service", 3), ("component_health", 3)),
    *(("zookeeper_acl", 3), ("election_znodes_absent", 3), ("component_service", 3)),
]


@pytest.fixture
def machines(empty_network: None) -> Iterator[Machines]:
    made = Machines(ADDRESSES, {})
    yield made
    made.remove()


def write_inventory(home: Path) -> Path:
    (home / "packages").mkdir()
    for name, variable in PACKAGES.items():
        version = str(default(variable))
        make_deb(home / f"packages/{name}_{version}_all.deb", name, version)
    settings = {
        "ansible_user": "root",
        "ansible_python_interpreter": "/usr/bin/python3",
        "aurora_cluster_name": "example",
        "aurora_cluster_packages": {"directory": str(home / "packages")},
    }
    groups = {}
    for group, names in GROUPS.items():
        groups[group] = {"hosts": {name: {"ansible_host": ADDRESSES[name]} for name in names}}
    inventory = home / "inventory.yml"
    inventory.write_text(json.dumps({"aurora_cluster": {"vars": settings, "children": groups}}))
    return inventory


@pytest.mark.operation
def test_six_machines_with_the_defaults(machines: Machines) -> None:
    inventory = write_inventory(machines.directory / "home")
    for wanted in (FIRST_CALLS, UNCHANGED_CALLS):
        done = machines.play(inventory, "aurora.cluster.site")
        assert done.returncode == 0, done.stdout[-3000:] + done.stderr
        calls = machines.count_module_calls()
        assert calls.total() == wanted, calls


@pytest.mark.operation
@pytest.mark.parametrize("cluster", [Layout("three of each", security="tls")], indirect=True, ids=str)
def test_three_machines_with_all_components(cluster) -> None:
    assert cluster.play("site", Run()).returncode == 0
    counted = {}
    for playbook in OPERATION_CALLS:
        done = cluster.play(playbook, Run())
        assert done.returncode == 0, done.stdout[-3000:] + done.stderr
        counted[playbook] = cluster.machines.count_module_calls()
    assert {playbook: calls.total() for playbook, calls in counted.items()} == OPERATION_CALLS, counted


@pytest.mark.operation
@pytest.mark.parametrize("cluster", [Layout("three of each", security="tls")], indirect=True, ids=str)
def test_a_restore_starts_unchanged_members_before_it_checks_them(cluster) -> None:
    assert cluster.play("site", Run()).returncode == 0
    options = interruptions.take_backup(cluster)
    earlier = len(interruptions.read_journal(cluster))
    said = interruptions.check_success(cluster.play("restore", Run(), *options))

    modules = (cluster.machines.directory / "cluster/modules").read_text().split()
    calls = [(name, len(list(same))) for name, same in itertools.groupby(modules)]
    end = calls.index(("election_znodes_absent", 3)) + 2
    assert calls[end - len(GAP_CALLS) : end] == GAP_CALLS, calls
    assert said.partition("Start the unchanged masters and schedulers")[2].partition("TASK [")[0].count("changed") == 3
    assert said.index("Add the newer records") < said.index("Start the unchanged masters and schedulers")
    events = interruptions.read_journal(cluster)[earlier:]
    assert [event.split()[0] for event in events] == ["stop"] * 12 + ["start"] * 12
