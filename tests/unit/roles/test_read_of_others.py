# SPDX-License-Identifier: GPL-3.0-or-later
"""What a role is told by another machine's variables: each machine's own where each has its own, the first that is set where all share."""

from __future__ import annotations

import json
import os
import sys
from pathlib import Path

import pytest
import yaml
from run_ansible import run_ansible

pytestmark = pytest.mark.ansible

ROOT = Path(__file__).parents[3]
ROLES = ROOT / "roles"


@pytest.fixture
def run(tmp_path):
    """Run one task on each machine of a group, with a role's defaults and vars; return what each machine shows."""

    def show(role: str, group: str, groups: dict, expression: str) -> dict[str, object]:
        # A role's defaults are weaker than what an inventory sets.
        defaults = tmp_path / "roles/told/defaults/main.yml"
        defaults.parent.mkdir(parents=True)
        defaults.write_text((ROLES / role / "defaults/main.yml").read_text())
        variables = [ROLES / name / "vars/main.yml" for name in ("_common", role)]
        destination = f"{tmp_path}/{{{{ inventory_hostname }}}}.out"
        play = {
            "hosts": group,
            "gather_facts": False,
            "roles": [str(tmp_path / "roles/told")],
            "vars_files": [str(file) for file in variables if file.exists()],
            "tasks": [
                {"name": "Show", "ansible.builtin.copy": {"content": expression, "dest": destination, "mode": "0644"}}
            ],
        }
        (tmp_path / "play.yml").write_text(yaml.safe_dump([play]))
        inventory = {
            "all": {
                "children": groups,
                "vars": {"ansible_connection": "local", "ansible_python_interpreter": sys.executable},
            }
        }
        (tmp_path / "inventory.yml").write_text(yaml.safe_dump(inventory))
        result = run_ansible(
            ["ansible-playbook", "-i", str(tmp_path / "inventory.yml"), str(tmp_path / "play.yml")],
            cwd=ROOT,
            env={**os.environ, "ANSIBLE_NOCOLOR": "1"},
        )
        assert result.returncode == 0, result.stdout + result.stderr
        return {path.stem: path.read_text() for path in tmp_path.glob("*.out")}

    return show


def test_each_zookeeper_is_told_the_ports_of_each(run):
    members = {
        "zk1": {"zookeeper_id": 1, "zookeeper_peer_port": 3999},
        "zk2": {"zookeeper_id": 2, "zookeeper_election_port": 4888},
        "zk3": {"zookeeper_id": 3},
    }
    template = ROLES / "zookeeper/templates/zoo.cfg.j2"
    shown = run(
        "zookeeper",
        "zookeeper",
        {"zookeeper": {"hosts": members}},
        f"{{{{ lookup('ansible.builtin.template', '{template}') }}}}",
    )
    servers = {host: [line for line in text.splitlines() if line.startswith("server.")] for host, text in shown.items()}
    told = ["server.1=zk1:3999:3888", "server.2=zk2:2888:4888", "server.3=zk3:2888:3888"]
    assert servers == dict.fromkeys(members, told)


CLIENT = "{{ {'cluster': devtools_cluster_name, 'path': devtools_scheduler_zk_path, 'root': devtools_slave_root} | to_json }}"


def test_the_client_is_told_what_schedulers_and_agents_are(run):
    groups = {
        "zookeeper": {"hosts": {"zk": None}},
        "aurora_scheduler": {
            "hosts": {"a1": None, "a2": None},
            "vars": {"aurora_scheduler_serverset_path": "/prod/scheduler", "aurora_scheduler_cluster_name": "prod"},
        },
        "mesos_slave": {"hosts": {"s1": {"mesos_slave_work_dir": "/data/agent"}, "s2": None}},
        "devtools": {"hosts": {"box": None}},
    }
    shown = run("devtools", "devtools", groups, CLIENT)
    assert json.loads(shown["box"]) == {"cluster": "prod", "path": "/prod/scheduler", "root": "/data/agent"}


def test_the_client_has_defaults_where_they_are_told_nothing(run):
    groups = {
        "aurora_scheduler": {"hosts": {"a1": None}},
        "devtools": {"hosts": {"box": None}},
    }
    shown = run("devtools", "devtools", groups, CLIENT)
    assert json.loads(shown["box"]) == {
        "cluster": "example",
        "path": "/aurora/scheduler",
        "root": "/var/lib/mesos/agent",
    }


@pytest.mark.parametrize(("told", "found"), [({}, "zk 2181"), ({"aurora_scheduler_zk_endpoints": "a:1,b:1"}, "a,b 1")])
def test_the_client_asks_the_zookeeper_of_the_schedulers(run, told, found):
    groups = {
        "zookeeper": {"hosts": {"zk": None}},
        "aurora_scheduler": {"hosts": {"a1": None}, "vars": told},
        "devtools": {"hosts": {"box": None}},
    }
    assert run("devtools", "devtools", groups, "{{ devtools_zk }} {{ devtools_zk_port }}") == {"box": found}


@pytest.mark.parametrize(
    ("address", "told"),
    [("10.0.0.2", "10.0.0.2"), (["fd00::2", "10.0.0.2", "10.1.0.2"], "10.0.0.2"), (None, "192.0.2.2")],
)
def test_a_scheduler_listens_on_the_first_ipv4_address(run, address, told):
    host = {"ansible_host": "192.0.2.2", **({"cluster_address": address} if address else {})}
    groups = {"zookeeper": {"hosts": {"zk": None}}, "aurora_scheduler": {"hosts": {"a1": host}}}
    shown = run("aurora_scheduler", "aurora_scheduler", groups, "{{ __aurora_scheduler_environment.LIBPROCESS_IP }}")
    assert shown == {"a1": told}


FLAGS = "{{ __aurora_scheduler_executor.thermos_executor_flags }}"
ANNOUNCER = (
    "--announcer-ensemble=zk:2181 --announcer-zookeeper-auth-config=/etc/aurora-cluster/aurora-executor-zookeeper.json"
)
BROUGHT = {"mesos_slave_images": "executor", "mesos_slave_options": {"docker_registry": "/srv/my images"}}


@pytest.mark.parametrize(
    ("role", "agents", "told"),
    [
        ("devtools", {}, "none"),
        ("devtools", {"mesos_slave_images": "mesos"}, "mesos"),
        ("devtools", {"mesos_slave_options": {"image_providers": "docker"}}, ""),
        ("aurora_scheduler", {}, ANNOUNCER),
        ("aurora_scheduler", BROUGHT, f"{ANNOUNCER} --images --image-registry='/srv/my images'"),
    ],
)
def test_clients_and_executors_are_told_how_agents_run_images(run, role, agents, told):
    groups = {"zookeeper": {"hosts": {"zk": None}}, "mesos_slave": {"hosts": {"s1": None}, "vars": agents}}
    groups[role] = {"hosts": {"a1": {"ansible_host": "192.0.2.2"}}}
    assert run(role, role, groups, "{{ devtools_images }}" if role == "devtools" else FLAGS) == {"a1": told}


def test_the_scheduler_s_options_may_refer_to_the_defaults_of_its_role(run):
    options = {"thermos_executor_flags": "--announcer-serverset-path=/{{ aurora_scheduler_user }}-tasks"}
    groups = {
        "zookeeper": {"hosts": {"zk": None}},
        "aurora_scheduler": {"hosts": {"a1": None}, "vars": {"aurora_scheduler_options": options}},
        "cluster_balancer": {"hosts": {"b1": None}},
    }
    path = "{{ (hostvars | aurora.cluster._announcing(groups)).path }}"
    assert run("cluster_balancer", "cluster_balancer", groups, path) == {"b1": "/aurora-tasks"}
