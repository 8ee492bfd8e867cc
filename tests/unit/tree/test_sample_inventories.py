# SPDX-License-Identifier: GPL-3.0-or-later
"""Each set of machines has its own name, so that no run takes one for another."""

from __future__ import annotations

import json
import os
from pathlib import Path

import pytest
import yaml
from run_ansible import run_ansible

pytestmark = pytest.mark.ansible

ROOT = Path(__file__).parents[3]


def say(inventory: str, asked: str, cluster: str, **variables: object) -> str:
    """Return what Ansible makes of an expression for a set of machines."""
    command = ["ansible", "localhost", "-i", f"inventory/{inventory}", "-m", "debug", "-a", f"msg='{asked}'"]
    result = run_ansible(
        [*command, "-e", json.dumps(variables)],
        cwd=ROOT,
        # There is no cloud to ask for machines.
        env={**os.environ, "ANSIBLE_NOCOLOR": "1", "CLUSTER": cluster, "ANSIBLE_INVENTORY_UNPARSED_FAILED": "false"},
    )
    return result.stdout + result.stderr


@pytest.mark.parametrize("inventory", ["local.yml", "cloudstack", "exoscale"])
@pytest.mark.parametrize(("cluster", "name"), [("", "example"), ("blue", "example-blue")])
def test_a_second_set_of_machines_has_another_name(inventory, cluster, name):
    asked = "{{ groups | aurora.cluster.cluster_name(hostvars) }} {{ aurora_scheduler_cluster_name }}"
    assert f"msg: {name} example\n" in say(inventory, asked, cluster)


@pytest.mark.parametrize(
    ("inventory", "cluster", "new", "own"),
    [
        ("local.yml", "", True, "inventory_hostname"),
        ("local.yml", "blue", True, "ansible_host"),
        ("local.yml", "blue", False, "inventory_hostname"),
        ("one.yml", "", True, "ansible_host"),
        ("one.yml", "", False, "inventory_hostname"),
    ],
)
def test_links_of_a_second_set_lead_there_and_a_set_of_an_earlier_release_keeps_its_names(
    tmp_path, inventory, cluster, new, own
):
    """Only the usual set has its names in this computer's hosts file, and an agent that has tasks cannot change its name."""
    (tmp_path / "machines").mkdir()
    if new:
        (tmp_path / marker()).mkdir()
    same = [
        f'hostvars[groups["{role}"][0]].{role}_hostname == hostvars[groups["{role}"][0]].{own}'
        for role in ("mesos_master", "mesos_slave", "aurora_scheduler")
    ]
    asked = f"{{{{ {' and '.join(same)} }}}}"
    assert "msg: true\n" in say(inventory, asked, cluster, instances_local_directory=str(tmp_path)).lower()


@pytest.mark.parametrize(
    ("inventory", "contents", "is_own"),
    [
        ("local.yml", [], True),
        ("local.yml", ["machines", "secrets"], True),
        ("local.yml", ["machines", "named-by-address"], False),
        ("one.yml", ["machines", "secrets"], True),
        ("one.yml", ["machines"], False),
    ],
)
def test_a_new_set_has_its_own_secrets_and_a_set_of_an_earlier_release_keeps_its_secrets(
    tmp_path, inventory, contents, is_own
):
    for name in contents:
        (tmp_path / name).mkdir()
    asked = '{{ hostvars[groups["zookeeper"][0]].aurora_cluster_secrets_directory }}'
    wanted = tmp_path / "secrets" if is_own else ROOT / "inventory/.secrets"
    assert f"msg: {wanted}\n" in say(inventory, asked, "blue", instances_local_directory=str(tmp_path))


def marker() -> str:
    """Return what the role makes in the directory of a new set only."""
    tasks = yaml.safe_load((ROOT / "roles/instances_local/tasks/_cache.yml").read_text())
    [command] = [
        task["ansible.builtin.command"] for task in tasks if task["name"] == "Create the directory for the machine set"
    ]
    assert command["creates"] == "{{ instances_local_directory }}/machines"
    return command["argv"][-1].removeprefix("{{ instances_local_directory }}/")


@pytest.mark.parametrize(
    ("cloud", "cluster", "certified", "level", "wanted"),
    [
        ("cloudstack", "", "zookeeper1", "tls", ".secrets"),
        ("cloudstack", "blue", "zookeeper1", "tls", ".secrets-blue"),
        ("cloudstack", "blue", "mesos-master-blue", "tls", ".secrets"),
        ("cloudstack", "blue", "", "authentication", ".secrets"),
        ("exoscale", "blue", "zookeeper1-dark-blue", "tls", ".secrets-blue"),
        ("exoscale", "blue", "zookeeper1-blue", "tls", ".secrets"),
    ],
)
def test_a_second_cluster_in_a_cloud_has_its_own_secrets_unless_it_had_the_shared_ones(
    tmp_path, cloud, cluster, certified, level, wanted
):
    (tmp_path / ".secrets").mkdir()
    (tmp_path / f".secrets/{certified or 'other'}.crt").touch()
    asked = '{{ aurora_cluster_secrets_directory | default("") | aurora.cluster._secrets_directory(inventory_dir) }}'
    said = say(cloud, asked, cluster, inventory_dir=str(tmp_path), aurora_cluster_security=level)
    assert f"msg: {tmp_path / wanted}\n" in said
