# SPDX-License-Identifier: GPL-3.0-or-later
"""The sample inventory and the role as a user meets them, against a double of Exoscale that EXOSCALE_API_* variables name."""

from __future__ import annotations

import json
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
from doubles.exoscale import Double, Fault
from doubles.exoscale.wishes import PUBLIC_KEY, names, writes
from run_ansible import run_ansible

pytestmark = pytest.mark.beyond_core

ROOT = Path(__file__).parents[3]
ABSENT = """
- hosts: localhost
  connection: local
  gather_facts: false
  vars:
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
  tasks:
    - ansible.builtin.include_role:
        name: aurora.cluster.instances_exoscale
        tasks_from: absent
"""


@pytest.fixture
def double():
    with Double() as double:
        yield double
    assert double.server.violations == []


@pytest.fixture
def play(double, tmp_path):
    """Run a playbook with a copy of the sample in which nothing is filled in but what only the user can know."""
    sample = tmp_path / "inventory"
    shutil.copytree(ROOT / "inventory/exoscale", sample)
    file = sample / "group_vars/all/cloud.yml"
    file.write_text(file.read_text().replace("_cidrs: []", "_cidrs: [203.0.113.7/32]"))
    (tmp_path / ".ssh").mkdir()
    (tmp_path / ".ssh/id_ed25519.pub").write_text(PUBLIC_KEY)
    for name in ("main", "absent"):
        (tmp_path / f"{name}.yml").write_text(ABSENT.replace("absent", name))

    def play(playbook, *arguments, **variables):
        kept = {name: value for name, value in os.environ.items() if not name.startswith(("EXOSCALE_", "CLUSTER"))}
        return run_ansible(
            [
                Path(sys.executable).parent / "ansible-playbook",
                "-i",
                sample,
                playbook,
                *arguments,
                "-e",
                json.dumps(variables),
            ],
            cwd=ROOT,
            env={
                **kept,
                **double.environment(),
                "EXOSCALE_API_POLL_INTERVAL": "0.05",
                "HOME": str(tmp_path),
                "ANSIBLE_NOCOLOR": "1",
                "ANSIBLE_LOCAL_TEMP": str(tmp_path / "ansible"),
            },
        )

    return play


def said(done):
    return " ".join((done.stdout + done.stderr).split())


@pytest.mark.ansible
def test_the_sample_says_what_it_would_make(play, double):
    done = play(
        "playbooks/provision.yml",
        "--check",
        "--diff",
        instances_exoscale_team_cidrs="198.51.100.0/24",
        instances_exoscale_public_ports=[80],
    )
    assert done.returncode == 0, said(done)
    for name in ("zookeeper1", "mesos-master", "mesos-slave1", "mesos-slave2", "aurora-scheduler", "devtools1"):
        assert f"+ {name}:" in said(done)
    assert "tcp 22 from 203.0.113.7/32" in said(done)
    assert re.findall(r"tcp (\S+) from 198.51.100.0/24", said(done)) == ["1338", "8443"]
    assert re.findall(r"tcp (\S+) from 0.0.0.0/0", said(done)) == ["80"]
    assert writes(double) == []


@pytest.mark.ansible
def test_ports_and_networks_are_refused_without_a_security_group(play, double):
    done = play("playbooks/provision.yml", instances_exoscale_security_group="", instances_exoscale_public_ports=[80])
    assert "instances_exoscale_admin_cidrs, instances_exoscale_public_ports would have no effect" in said(done)
    assert (done.returncode, writes(double)) == (2, [])


@pytest.mark.ansible
def test_another_cluster_is_made_beside_the_samples(play, double):
    double.add_instance("zookeeper1", labels={"aurora_cluster": "aurora"})
    done = play("playbooks/provision.yml", "--check", "--diff", instances_exoscale_cluster="blue")
    assert done.returncode == 0, said(done)
    assert "+ zookeeper1-blue:" in said(done)


@pytest.mark.ansible
@pytest.mark.system
def test_the_samples_machines_come_are_told_of_and_go(play, double, tmp_path):
    double.cloud.seconds["create-instance"] = 2
    double.add_instance("web")
    machines = [{"name": f"m{number}", "groups": ["mesos_master"]} for number in (1, 2)]
    first = play(tmp_path / "main.yml", instances_exoscale_machines=machines)
    assert first.returncode == 0, said(first)
    assert "localhost: Waiting for m1, m2 [" in first.stdout
    assert (names(double), names(double, "anti-affinity-group")) == (
        ["m1", "m2", "web"],
        ["aurora-cluster-aurora-mesos_master"],
    )
    again = play(tmp_path / "main.yml", instances_exoscale_machines=machines)
    assert "changed=0" in again.stdout, said(again)

    refused = play(tmp_path / "absent.yml", instances_exoscale_confirm="blue")
    assert "This would destroy m1, m2 in cluster aurora, including all disks. Nothing was changed." in said(refused)
    assert "make cloud-down CLOUD=inventory/exoscale CONFIRM=aurora" in said(refused)
    gone = play(tmp_path / "absent.yml", instances_exoscale_confirm="aurora")
    assert gone.returncode == 0, said(gone)
    assert (names(double), names(double, "ssh-key"), names(double, "security-group")) == (["web"], [], ["default"])
    assert names(double, "anti-affinity-group") == []


@pytest.mark.ansible
@pytest.mark.system
def test_a_new_machine_has_no_old_host_key_at_any_address(play, tmp_path):
    file = tmp_path / "inventory/exoscale.yml"
    file.write_text(f"{file.read_text()}ansible_host: [private]\n")
    known = tmp_path / ".ssh/aurora-cluster-aurora.known_hosts"
    key = PUBLIC_KEY.rpartition(" ")[0]
    known.write_text("".join(f"{address} {key}\n" for address in ("194.182.160.2", "10.42.0.10", "10.42.0.11")))
    done = play(tmp_path / "main.yml", instances_exoscale_machines=[{"name": "m1", "networks": ["backend"]}])
    assert done.returncode == 0, said(done)
    assert known.read_text() == f"10.42.0.11 {key}\n"


@pytest.mark.ansible
@pytest.mark.system
def test_a_machine_that_fails_leaves_no_other_with_an_old_host_key(play, double, tmp_path):
    known = tmp_path / ".ssh/aurora-cluster-aurora.known_hosts"
    known.write_text("".join(f"194.182.160.{number} {PUBLIC_KEY.rpartition(' ')[0]}\n" for number in range(2, 5)))
    double.cloud.faults.append(Fault("create-instance", name="m2"))
    done = play(tmp_path / "main.yml", instances_exoscale_machines=[{"name": "m1"}, {"name": "m2"}])
    assert done.returncode == 2
    assert (double.instance("m1")["public-ip"] in known.read_text(), known.read_text().count("\n")) == (False, 2)


@pytest.mark.ansible
def test_tasks_become_root_where_no_template_tells_the_user(play, double, tmp_path):
    gone = {"id": "11111111-1111-4111-8111-111111111111"}
    double.add_instance("old", labels={"aurora_cluster": "aurora", "aurora_role": "zookeeper"}, template=gone)
    task = "ansible.builtin.assert: {that: ansible_become | bool}"
    (tmp_path / "task.yml").write_text(f"[{{hosts: old, gather_facts: false, tasks: [{{{task}}}]}}]")
    done = play(tmp_path / "task.yml")
    assert "ok=1" in said(done), said(done)


@pytest.mark.ansible
@pytest.mark.parametrize(
    ("variables", "text"),
    [
        ({"instances_exoscale_admin_cidrs": []}, "instances_exoscale_admin_cidrs is empty"),
        ({"instances_exoscale_public_key_file": "/none.pub"}, "/none.pub not found"),
        (
            {"instances_exoscale_public_key_file": "/etc/hostname"},
            "public_key_file: /etc/hostname is not an SSH public key",
        ),
        ({"instances_exoscale_machines": []}, "list the machines to create"),
        (
            {"instances_exoscale_zone": "gva-2"},
            "Zone 'gva-2' not found or not visible to this API key. Similar names: ch-gva-2",
        ),
    ],
)
def test_what_cannot_be_fulfilled_is_told_and_nothing_is_changed(play, double, tmp_path, variables, text):
    done = play(tmp_path / "main.yml", **variables)
    assert text in said(done)
    assert writes(double) == []


@pytest.mark.parametrize("cloud", ["cloudstack", "exoscale"])
def test_make_destroys_in_the_cloud_that_the_inventory_names(cloud):
    command = ["make", "--dry-run", "cloud-down", f"CLOUD=inventory/{cloud}", "CONFIRM=blue"]
    shown = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=True).stdout
    assert f"-i inventory/{cloud} playbooks/destroy.yml" in shown
    assert f"instances_{cloud}_confirm=blue" in shown


@pytest.mark.ansible
def test_a_cluster_of_the_same_name_in_another_zone_is_left_out_or_refused(play, double, tmp_path):
    double.add_instance("zk", zone="de-fra-1", labels={"aurora_cluster": "aurora", "aurora_role": "zookeeper"})
    done = play("playbooks/plays/check_options.yml", instances_exoscale_zones=["ch-gva-2"])
    assert done.returncode == 0, said(done)
    shutil.copy(ROOT / "tests/released/0.2.0/inventory/exoscale/exoscale.yml", tmp_path / "inventory")
    done = play("playbooks/plays/check_options.yml", instances_exoscale_zones=["ch-gva-2"])
    assert done.returncode == 2
    assert "outside of instances_exoscale_zones (zk in de-fra-1)" in said(done)
