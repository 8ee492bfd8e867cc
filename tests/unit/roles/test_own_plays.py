# SPDX-License-Identifier: GPL-3.0-or-later
"""A role in a user's own play or role, where no preflight runs; on this computer in check mode."""

from __future__ import annotations

import json
import os
import re
import sys
from pathlib import Path

import pytest
import yaml
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.role_parameters import find_shared_ids
from run_ansible import run_ansible

ROOT = Path(__file__).parents[3]
CONFIGURE = {"name": "aurora.cluster.zookeeper", "tasks_from": "configure"}


@pytest.fixture
def wrap(tmp_path):
    """Run a task of a role of the user, which has the file log4j.properties."""

    def run(task, role="zookeeper"):
        for name, text in (("tasks/main.yml", json.dumps([task])), ("files/log4j.properties", "mine=yes\n")):
            (path := tmp_path / "roles/wrapper" / name).parent.mkdir(parents=True)
            path.write_text(text)
        host = {
            "ansible_connection": "local",
            "ansible_python_interpreter": sys.executable,
            "cluster_address": "192.0.2.1",
        }
        groups = {
            name: {"hosts": {"localhost": host}}
            for name in ("aurora_cluster", "zookeeper", "mesos_master", "aurora_scheduler", role)
        }
        (tmp_path / "inventory.json").write_text(json.dumps(groups))
        (tmp_path / "play.yml").write_text(json.dumps([{"hosts": role, "gather_facts": False, "roles": ["wrapper"]}]))
        command = ["ansible-playbook", "-i", tmp_path / "inventory.json", "--check", "--diff", tmp_path / "play.yml"]
        done = run_ansible(command, cwd=ROOT, env={**os.environ, "ANSIBLE_NOCOLOR": "1", "ANSIBLE_FORCE_COLOR": "0"})
        return done.returncode, done.stdout + done.stderr

    return run


@pytest.mark.ansible
@pytest.mark.system
def test_a_role_takes_the_user_s_files_and_omit_and_warns_of_a_port_that_others_miss(wrap):
    variables = {
        "zookeeper_files": {
            "/etc/mine.properties": {"src": "log4j.properties", "mode": "0644"},
            "/etc/also.properties": {"content": "also {{ lookup('file', 'log4j.properties') }}", "mode": "0644"},
        },
        "zookeeper_client_port": 2182,
        "zookeeper_options": {"maxClientCnxns": "{{ limit | default(omit) }}"},
    }
    status, said = wrap({"ansible.builtin.include_role": CONFIGURE, "vars": variables})
    assert status == 0, said
    assert "+mine=yes\n" in said
    assert "+also mine=yes\n" in said
    assert "+log4j.rootLogger" in said
    assert "+maxClientCnxns=0\n" in said
    assert re.findall(r"(\w+) is set for this role", said) == ["zookeeper_client_port"]


@pytest.mark.ansible
@pytest.mark.system
@pytest.mark.parametrize("entry_point", ["main", "configure"])
def test_a_data_directory_in_the_options_is_refused(wrap, entry_point):
    role = {**CONFIGURE, "tasks_from": entry_point}
    status, said = wrap(
        {"ansible.builtin.include_role": role, "vars": {"zookeeper_options": {"dataDir": "/srv/other"}}}
    )
    assert (status, "+dataDir" in said, "set zookeeper_data_dir instead" in said) == (2, False, True), said


@pytest.mark.ansible
@pytest.mark.system
@pytest.mark.parametrize("entry_point", ["main", "install", "configure"])
@pytest.mark.parametrize("name", ["common_download_directory", "common_package_directory"])
def test_a_removed_variable_is_refused(wrap, entry_point, name):
    status, said = wrap(
        {"ansible.builtin.include_role": {**CONFIGURE, "tasks_from": entry_point}, "vars": {name: "/srv"}}
    )
    assert (status, "changed=0" in said) == (2, True), said
    assert f"localhost: {name} has been removed: rename it to _{name}" in said


@pytest.mark.ansible
@pytest.mark.system
@pytest.mark.parametrize("name", ["data", "other"])
def test_a_server_keeps_its_data_directory(wrap, tmp_path, name):
    (tmp_path / "data/version-2").mkdir(parents=True)
    (tmp_path / "data/version-2/log.1").write_text("transactions")
    (tmp_path / "data/myid").write_text("1")
    (tmp_path / "zoo.cfg").write_text(
        f"# Written by Ansible; a change by hand is undone by the next run.\nclientPort=2181\ndataDir={tmp_path}/data\ndataLogDir={tmp_path}/data\n"
    )
    variables = {"zookeeper_config_directory": str(tmp_path), "zookeeper_data_dir": str(tmp_path / name)}
    variables["zookeeper_user"] = tmp_path.owner()
    status, said = wrap({"ansible.builtin.include_role": CONFIGURE, "vars": variables})
    refused = name == "other"
    assert (bool(status), "The server would start with no data" in said) == (refused, refused), said


@pytest.mark.ansible
@pytest.mark.system
@pytest.mark.parametrize(
    ("variables", "error"),
    [
        ({"zookeeper_files": {"/etc/key": {"content": "a", "mode": 660}}}, "the mode of /etc/key must be an octal"),
        ({"zookeeper_files": {"/etc/zookeeper/cluster/zoo.cfg": {"content": "a=b"}}}, "must not replace"),
        ({"zookeeper_files": {"/etc/zookeeper/cluster//zoo.cfg": {"content": "a=b"}}}, "must not replace"),
        ({"aurora_cluster_security": "ssl"}, "aurora_cluster_security"),
        ({"zookeeper_environment": {"JAVA_OPTIONS": "-Xmx1g"}}, "that the role does not already set"),
        ({"zookeeper_options": "{{ {'snapCount': 5000} }} "}, "zookeeper_options"),
    ],
)
def test_a_value_that_would_be_read_wrongly_is_refused(wrap, variables, error):
    status, said = wrap({"ansible.builtin.include_role": CONFIGURE, "vars": variables})
    assert (status, "changed=0" in said, error in said, "holds_secret" in said) == (2, True, True, False), said


@pytest.mark.ansible
@pytest.mark.system
@pytest.mark.parametrize("role", ["zookeeper", "mesos_master", "mesos_slave", "aurora_scheduler"])
def test_a_bad_value_is_refused_before_the_installation(wrap, role):
    variables = {f"{role}_files": {"/etc/key": {"content": "a", "mode": 660}}}
    status, said = wrap({"ansible.builtin.include_role": {"name": f"aurora.cluster.{role}"}, "vars": variables}, role)
    assert (status, "the mode of /etc/key must be an octal" in said, " : Install" in said) == (2, True, False), said


def test_two_servers_with_one_id_are_refused():
    [error] = find_shared_ids({"a": {}, "b": {}, "c": {"zookeeper_id": 3}}, {"zookeeper": ["a", "b", "c"]})
    assert error.startswith("a and b both have zookeeper_id 1")


@pytest.mark.ansible
@pytest.mark.system
def test_the_diff_hides_the_digest_of_the_administrator_s_password(wrap, tmp_path):
    variables = {"aurora_cluster_security": "authentication", "aurora_cluster_secrets_directory": f"{tmp_path}/secrets"}
    status, said = wrap({"ansible.builtin.include_role": CONFIGURE, "vars": variables})
    assert (status, re.findall(r"\+DigestAuthenticationProvider.superDigest=(.*)", said)) == (0, ["(secret)"]), said


def list_loops(tasks):
    for task in tasks:
        if "loop" in task:
            yield task
        for part in ("block", "rescue", "always"):
            yield from list_loops(task.get(part, []))


def test_no_loop_of_a_machine_s_role_hides_the_user_s_item():
    files = [
        file for file in ROOT.glob("roles/*/tasks/**/*.yml") if not file.parts[-3].startswith(("instances_", "build"))
    ]
    loops = [task for file in files for task in list_loops(yaml.safe_load(file.read_text(encoding="utf-8")))]
    assert loops
    assert [task["name"] for task in loops if "loop_var" not in task.get("loop_control", {})] == []
