# SPDX-License-Identifier: GPL-3.0-or-later
"""An inventory that was written for other roles: preflight names its groups and variables, and refuses nothing more."""

from __future__ import annotations

import pytest
import yaml
from inventory_check import check
from preflight import sound_inventory

WORKERS = {"hosts": {f"work{number}": {"ansible_host": f"192.0.2.{100 + number}"} for number in range(5)}}


@pytest.fixture
def check_beside(monkeypatch, tmp_path):
    """Check the sound inventory with further groups outside of the cluster."""

    def run(others, change=None):
        inventory = yaml.safe_load(yaml.safe_dump(sound_inventory()))
        inventory["all"]["children"].update(others)
        if change:
            change(inventory["all"]["children"]["aurora_cluster"])
        (tmp_path / "inventory.yml").write_text(yaml.safe_dump(inventory))
        found = check(monkeypatch, tmp_path / "inventory.yml")
        assert found.problems == []
        return [line for line in found.warnings if "is not used" in line]

    return run


@pytest.mark.parametrize(
    ("name", "meant"),
    [
        ("mesos-slaves", "mesos_slave"),
        ("mesos_agents", "mesos_slave"),
        ("Mesos_Workers", "mesos_slave"),
        ("mesos_masters", "mesos_master"),
        ("zookeepers", "zookeeper"),
        ("zookeeper-servers", "zookeeper"),
    ],
)
def test_a_foreign_group_gets_a_warning(check_beside, name, meant):
    assert check_beside({name: WORKERS}) == [
        f"group {name} is not used by this collection, and group {meant} lacks work0, work1, work2 and 2 more: "
        f"for machines of this cluster, make {name} a child group of {meant}"
    ]


def test_child_groups_and_other_names_get_no_warning(check_beside):
    def adopt(cluster):
        cluster["children"]["mesos_slave"]["children"] = {"mesos-slaves": None}

    others = dict.fromkeys(("mesos-slaves", "workers", "masters", "zookeeper_clients"), WORKERS)
    assert check_beside(others, adopt) == []


def test_the_group_of_an_external_zookeeper_gets_no_warning(check_beside):
    def use_theirs(cluster):
        del cluster["children"]["zookeeper"]
        cluster.setdefault("vars", {}).update(aurora_cluster_zookeeper="work0:2181", aurora_cluster_security="none")

    assert check_beside({"zookeepers": WORKERS}, use_theirs) == []


def test_without_the_top_group_each_foreign_group_is_named(monkeypatch, tmp_path):
    (tmp_path / "hosts.ini").write_text(
        "[zookeeper]\ncore ansible_host=192.0.2.11\n[mesos-master]\ncore\n[mesos-slaves]\nwork ansible_host=192.0.2.12\n"
    )
    said = "\n".join(check(monkeypatch, tmp_path / "hosts.ini").problems)
    assert "mesos-slaves is not used by this collection: did you mean mesos_slave? It can stay as a child group" in said
    assert "create it with these child groups: zookeeper, mesos_master, mesos_slave" in said


@pytest.mark.parametrize(
    ("variables", "meant"),
    [
        ({"mesos_work_dir": "/srv"}, "mesos_master_work_dir or mesos_slave_work_dir"),
        ({"mesos_attributes": "rack:a"}, "mesos_slave_attributes"),
        ({"mesos_quorum": 2}, "mesos_master_quorum"),
        ({"mesos_containerizers": "mesos"}, "containerizers in mesos_slave_options"),
        ({"mesos_work_dir": "/srv/mesos", "mesos_slave_work_dir": "{{ mesos_work_dir }}"}, None),
        ({"mesos_gc_delay": "2days", "mesos_slave_options": {"gc_delay": "{{ mesos_gc_delay }}"}}, None),
        (
            {"mesos_gc_delay": "2days", "mesos_slave_options": {"gc_disk_headroom": 0.2}},
            "gc_delay in mesos_slave_options",
        ),
        ({"mesos_version": "1.11.0", "mesos_dashboard": 1, "work_dir": "/srv"}, None),
    ],
)
def test_a_foreign_variable_gets_a_warning(check_beside, variables, meant):
    said = check_beside({}, lambda cluster: cluster["children"]["mesos_slave"].update(vars=variables))
    warning = f"host mesos-slave: {next(iter(variables))} is not used by any role: did you mean {meant}?"
    assert said == ([warning] if meant else [])
