# SPDX-License-Identifier: GPL-3.0-or-later
"""playbooks/preflight.yml, what the machines say: those that cannot be part of a cluster are named before anything is changed."""

from __future__ import annotations

import os
import socket
import sys

import pytest
import yaml
from preflight import COMPONENTS, problems_in

pytestmark = pytest.mark.ansible


@pytest.mark.system
def test_machines_that_do_not_answer_are_all_named(preflight):
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))  # bound, and nobody listens: ssh is refused at once

        def change(groups):
            for group in groups.values():
                group["vars"] = {"ansible_port": closed.getsockname()[1]}

        lines = problems_in(preflight(change))
    assert len(lines) == len(COMPONENTS)
    for number, group in enumerate(COMPONENTS, start=11):
        (line,) = [line for line in lines if line.startswith(f"host {group.replace('_', '-')}: ")]
        assert f"does not answer at 127.0.0.{number} (" in line


def test_the_reason_of_an_ssh_that_is_slow_to_end_is_named(preflight, tmp_path):
    """On a busy controller, ssh has closed its input but not yet ended when Ansible sends the module."""
    ssh = tmp_path / "ssh"
    ssh.write_text(
        "#!/bin/sh\n"
        f"if mkdir '{tmp_path}/slow' 2>/dev/null; then exec <&-; sleep 2; else cat >/dev/null; fi\n"
        "echo 'Host key verification failed.' >&2\n"
        "exit 255\n"
    )
    ssh.chmod(0o755)

    def change(groups):
        for group in groups.values():
            group["vars"] = {
                "ansible_ssh_executable": str(ssh),
                "ansible_pipelining": True,
                "ansible_become": False,
                "ansible_python_interpreter": sys.executable,
            }

    lines = problems_in(preflight(change))
    assert (tmp_path / "slow").exists()
    assert len(lines) == len(COMPONENTS)
    for line in lines:
        assert "(Host key verification failed.)" in line


def test_an_inventory_of_names_that_are_in_dns(preflight):
    def change(groups):
        for group in groups.values():
            group["hosts"] = {f"{host}.example.org": {} for host in group["hosts"]}

    only_inventory = ("--skip-tags", "preflight_machines")
    (line,) = problems_in(preflight(change, *only_inventory))
    assert line.startswith("all 5 hosts: no address is configured")
    result = preflight(change, *only_inventory, "-e", "hosts_manage=false")
    assert result.returncode == 0, result.stdout + result.stderr


def test_a_machine_without_an_address_may_be_left_out_with_a_warning(preflight):
    def change(groups):
        groups["devtools"]["hosts"] = {"devtools": {"ansible_port": 1}}

    only_inventory = ("--skip-tags", "preflight_machines")
    (line,) = problems_in(preflight(change, *only_inventory))
    assert line.startswith("host devtools: no address is configured")
    result = preflight(change, *only_inventory, "-e", "hosts_on_missing=warn")
    assert result.returncode == 0, result.stdout + result.stderr
    assert "devtools: no address is configured, so the host is omitted from the hosts files" in " ".join(
        result.stderr.split()
    )


LOCAL = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}


@pytest.mark.system
def test_one_silent_machine_stops_the_run_for_all(preflight, tmp_path):
    playbook = tmp_path / "playbook.yml"
    playbook.write_text(
        yaml.safe_dump(
            [
                {"import_playbook": "aurora.cluster.preflight"},
                {
                    "hosts": "all",
                    "gather_facts": False,
                    "tasks": [{"ansible.builtin.file": {"path": str(tmp_path / "change"), "state": "touch"}}],
                },
            ]
        )
    )
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))

        def change(groups):
            for group in groups.values():
                group["vars"] = dict(LOCAL)
            groups["mesos_slave"]["vars"] = {"ansible_port": closed.getsockname()[1]}

        lines = problems_in(preflight(change, playbook=str(playbook)))
    # This computer may not be what a machine should be, and says so for the others.
    (line,) = [line for line in lines if line.startswith("host mesos-slave: ")]
    assert line.startswith("host mesos-slave: does not answer at 127.0.0.13 (")
    assert not (tmp_path / "change").exists()


@pytest.mark.system
def test_a_taken_port_is_named_with_its_holder(preflight):
    with socket.socket() as server:
        server.bind(("127.0.0.1", 0))
        server.listen()
        port = server.getsockname()[1]

        def change(groups):
            for group in groups.values():
                group["vars"] = dict(LOCAL)
            groups["mesos_master"]["vars"]["mesos_master_port"] = port

        lines = problems_in(preflight(change))
    (line,) = [line for line in lines if "mesos_master_port" in line]
    assert line.startswith(f"host mesos-master: port {port} (mesos_master_port) is already in use by ")
    assert f"(pid {os.getpid()}, " in line
    assert line.endswith("stop that process, or change mesos_master_port")


@pytest.mark.parametrize(
    ("exits", "said"),
    [
        (
            "echo 'sudo: a password is required' >&2; exit 1",
            "(sudo: a password is required): provide the sudo password",
        ),
        ("exec /no/such/sudo", "not found): install sudo, or log in as root"),
    ],
    ids=["no password", "no sudo"],
)
def test_a_machine_where_tasks_cannot_become_root_is_named(preflight, tmp_path, exits, said):
    sudo = tmp_path / "sudo"
    sudo.write_text(f"#!/bin/sh\n{exits}\n")
    sudo.chmod(0o755)

    def change(groups):
        for group in groups.values():
            group["vars"] = dict(LOCAL)
        # Ansible becomes nobody else where it is root already.
        groups["devtools"]["vars"].update(ansible_become_exe=str(sudo), ansible_become_user="daemon")

    lines = problems_in(preflight(change))
    (line,) = [line for line in lines if line.startswith("host devtools: ")]
    assert line.startswith("host devtools: cannot become root (")
    assert said in line


@pytest.mark.system
def test_the_interpreter_that_the_inventory_names_is_the_one_that_counts(preflight):
    def change(groups):
        for group in groups.values():
            group["vars"] = {**LOCAL, "ansible_python_interpreter": "/no/such/python"}

    lines = problems_in(preflight(change))
    assert lines == [
        "all 5 hosts: no working Python found (The module interpreter '/no/such/python' was not found.): install the python3 "
        "package, or set ansible_python_interpreter to a working interpreter"
    ]


def test_no_python_in_the_path_is_fine_where_the_inventory_names_one(preflight, tmp_path, monkeypatch):
    """ansible-playbook needs its own PATH, so the machine's is emptied by the way that tasks become root."""
    sudo = tmp_path / "sudo"
    sudo.write_text('#!/bin/sh\nwhile [ "$1" != /bin/sh ]; do shift; done\nPATH=/nowhere exec "$@"\n')
    sudo.chmod(0o755)

    def change(groups):
        for group in groups.values():
            group["vars"] = {**LOCAL, "ansible_become_exe": str(sudo), "ansible_become_user": "daemon"}

    result = preflight(change)
    # This computer may not be what a machine should be; it has a Python all the same.
    assert [line for line in (problems_in(result) if result.returncode else []) if "Python" in line] == []


@pytest.mark.system
def test_a_directory_without_room_is_named(preflight, tmp_path):
    def change(groups):
        for group in groups.values():
            group["vars"] = dict(LOCAL)
        groups["zookeeper"]["vars"]["zookeeper_data_dir"] = "/proc/zookeeper"  # a file system with 0 blocks

    (line,) = [line for line in problems_in(preflight(change)) if "zookeeper_data_dir" in line]
    assert line.startswith(
        "host zookeeper: zookeeper_data_dir (/proc/zookeeper): the file system containing /proc has only 0 MiB free"
    )


@pytest.mark.system
def test_an_address_that_the_machine_has_not_is_named(preflight):
    def change(groups):
        for group in groups.values():
            group["vars"] = dict(LOCAL)
        groups["mesos_slave"]["hosts"]["mesos-slave"]["cluster_address"] = "198.51.100.77"

    (line,) = [line for line in problems_in(preflight(change)) if "198.51.100.77" in line]
    assert line.startswith("host mesos-slave: cluster_address (198.51.100.77) is not assigned to any interface")
