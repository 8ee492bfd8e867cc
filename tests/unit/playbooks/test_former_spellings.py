# SPDX-License-Identifier: GPL-3.0-or-later
"""What users of an earlier release wrote does what it did, and a deprecation names the spelling of today."""

from __future__ import annotations

import json
import os
import socket
import sys
import threading
from pathlib import Path

import pytest
import yaml
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar, trust_as_template
from ansible_collections.aurora.cluster.plugins.module_utils import _renamed
from run_ansible import run_ansible

ROOT = Path(__file__).parents[3]
WRITTEN = ROOT / "tests/released/0.1.0"


def play(playbook: str, **variables: object) -> str:
    """Run a playbook that holds its own assertions; return all that was said."""
    given = json.dumps({"ansible_python_interpreter": sys.executable, **variables})
    done = run_ansible(
        ["ansible-playbook", "-i", "localhost,", "-c", "local", "-e", given, WRITTEN / playbook],
        cwd=ROOT,
        env={**os.environ, "COLUMNS": "1000", "ANSIBLE_DEPRECATION_WARNINGS": "1"},
    )
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout + done.stderr


@pytest.fixture
def zookeeper():
    """The port of a server that answers at one address of this machine, and not at localhost."""
    with socket.create_server(("127.0.0.2", 0)) as listening:

        def serve():
            connection, _address = listening.accept()
            with connection:
                connection.recv(4)
                connection.sendall(b"Zookeeper version: 3.8.0\nMode: standalone\n")

        thread = threading.Thread(target=serve, daemon=True)
        thread.start()
        yield listening.getsockname()[1]


@pytest.mark.ansible
def test_filters_and_modules(zookeeper):
    with socket.create_server(("127.0.0.1", 0)) as other:
        said = play("filters_and_modules.yml", zookeeper=zookeeper, taken=other.getsockname()[1])
    for new in (
        "Use aurora.cluster.cluster_status instead",
        "Use cgroup_controllers of aurora.cluster.machine_info instead",
        "Use ansible.builtin.regex_replace",
        "Use aurora.cluster.machine_info instead",
        "cluster_units(groups, hostvars)",
        "machine_problems(groups, hosts)",
    ):
        assert new in said


@pytest.mark.ansible
def test_hosts_files(tmp_path):
    file = tmp_path / "hosts"
    file.write_text("127.0.1.1 a\n192.0.2.99 a\n")
    said = play("hosts.yml", file=str(file))
    for value, new in _renamed.RENAMED["value"].items():
        assert f"the value {value} has been renamed to {new}" in said
    assert file.read_text().startswith("127.0.1.1 a\n")


def test_roles_take_each_former_value():
    """A role's own check of its variables comes before what it calls can translate them."""
    options = yaml.safe_load((ROOT / "roles/hosts/meta/argument_specs.yml").read_text())["argument_specs"]["main"][
        "options"
    ]
    for value in _renamed.RENAMED["value"]:
        option, _equals, word = value.partition("=")
        assert word in options[f"hosts_{option}"]["choices"]


@pytest.mark.ansible
@pytest.mark.system
def test_entry_points(tmp_path):
    said = play("entry_points.yml", zookeeper_config_directory=str(tmp_path))
    assert "the entry point probe has been renamed to look" in said


@pytest.mark.ansible
def test_parts_of_playbooks():
    """With what is given to them, as `why` here."""
    for name in _renamed.INTERNAL_PLAYBOOKS:
        told, goes_on = yaml.safe_load((ROOT / f"playbooks/{name}.yml").read_text())
        assert told["vars"] == {"_run_former": name}
        assert (told["ansible.builtin.import_playbook"], goes_on["ansible.builtin.import_playbook"]) == (
            "_parts/former.yml",
            f"_parts/{name}.yml",
        )
    command = ["ansible-playbook", "-i", "localhost,", "--limit=localhost", ROOT / "tests/released/0.2.0/parts.yml"]
    done = run_ansible(command, cwd=ROOT)
    said = " ".join((done.stdout + done.stderr).split())
    assert "[DEPRECATION WARNING]: The playbook unlimited is internal. Use aurora.cluster.site, or another" in said
    assert " _unlimited" not in said
    assert "All of it is counted. Run the playbook without --limit." in said


def test_machines_are_grouped_by_what_they_were_seen_to_be():
    task, _told = yaml.safe_load((ROOT / "roles/_common/tasks/group_by_answer.yml").read_text())

    def group(component: str, **found: object) -> str:
        given = {"_common_about": {"component": component}, "_common_fact": "seen", "ansible_facts": {"seen": found}}
        variables = {name: trust(value) for name, value in task["vars"].items()} | given
        return Templar(DataLoader(), variables=variables).template(trust(task["ansible.builtin.group_by"]["key"]))

    modes = {"standalone": "leader", "leader": "leader", "follower": "follower", "silent": "follower", "none": "down"}
    for mode, seen in modes.items():
        assert group("zookeeper", answer={"mode": mode}) == f"zookeeper_seen_{seen}"
    assert group("mesos_master", answer=None) == "mesos_master_seen_down"
    assert group("mesos_slave", daemons={"mesos-agent.service": {"active": True}}) == "mesos_slave_seen_up"
    assert group("mesos_slave", daemons={}) == "mesos_slave_seen_down"


def trust(value: object) -> object:
    return trust_as_template(value) if isinstance(value, str) else value
