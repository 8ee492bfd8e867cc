# SPDX-License-Identifier: GPL-3.0-or-later
"""The hosts playbooks as a user runs them, against a file of their own that stands for the controller's /etc/hosts."""

from __future__ import annotations

import os
import re
import sys
from pathlib import Path

import pytest
import yaml
from run_ansible import run_ansible

ROOT = Path(__file__).parents[3]
BEFORE = b"127.0.0.1 localhost\n# caf\xe9\n"
needs_namespaces = pytest.mark.system
pytestmark = [needs_namespaces, pytest.mark.ansible, pytest.mark.beyond_core]
ZK1 = {"ansible_connection": "local", "ansible_host": "198.51.100.1", "cluster_address": "10.0.0.1"}
ZK2 = {"ansible_host": "198.51.100.2", "cluster_address": "10.0.0.2"}


@pytest.fixture
def etc_hosts(tmp_path):
    path = tmp_path / "hosts"
    path.write_bytes(BEFORE)
    return path


@pytest.fixture
def play(etc_hosts, tmp_path):
    def run(playbook, hosts, *arguments, succeeds=True, **variables):
        inventory = tmp_path / "inventory.yml"
        everybody = {"ansible_python_interpreter": sys.executable, "hosts_block": "t", **variables}
        group = {"aurora_cluster": {"hosts": hosts}} if hosts is not None else {}
        inventory.write_text(yaml.safe_dump({"all": {"vars": everybody, "children": group}}))
        done = run_ansible(
            ["ansible-playbook", "-i", inventory, f"playbooks/{playbook}.yml", *arguments],
            cwd=ROOT,
            env={**os.environ, "ANSIBLE_NOCOLOR": "1"},
            etc_hosts=etc_hosts,
        )
        said = " ".join((done.stdout + done.stderr).split())
        assert (done.returncode == 0) is succeeds, said
        counts = re.findall(r"^(\S+) +: ok=\d+ +changed=(\d+)", done.stdout, re.MULTILINE)
        return {host: int(changed) for host, changed in counts}, said

    return run


def block(*lines, name="t"):
    return f"# BEGIN aurora.cluster hosts: {name}\n{''.join(lines)}# END aurora.cluster hosts: {name}\n".encode()


def test_a_machine_that_is_the_controller_is_written_once_with_the_addresses_of_a_machine(play, etc_hosts):
    for changed in (1, 0):
        counts, _said = play("hosts", {"zk1": ZK1}, hosts_manage_controller=True)
        assert counts == {"zk1": changed, "localhost": 0}
        assert etc_hosts.read_bytes() == BEFORE + block("10.0.0.1\tzk1\n")
    counts, _said = play("hosts_absent", {"zk1": ZK1}, hosts_manage_controller=True)
    assert etc_hosts.read_bytes() == BEFORE


def test_a_machine_that_is_reached_another_way_and_yet_is_the_controller_is_known(play, etc_hosts):
    """A connection of another name stands for ssh to an address of this computer."""
    machines = {"zk1": {**ZK1, "ansible_connection": "ansible.legacy.local"}}
    for changed in (1, 0):
        counts, _said = play("hosts", machines, hosts_manage_controller=True)
        assert counts == {"zk1": changed, "localhost": 0}


def test_a_resumed_run_writes_all_names(play, etc_hosts):
    etc_hosts.write_bytes(BEFORE + block("10.0.0.1\tzk1\n"))
    resume = ["--start-at-task", "Manage the cluster's entries in the hosts file", "--limit", "zk1"]
    play("hosts", {"zk1": ZK1, "zk2": {**ZK2, "ansible_connection": "local"}}, *resume)
    assert etc_hosts.read_bytes() == BEFORE + block("10.0.0.1\tzk1\n", "10.0.0.2\tzk2\n")


def test_the_controller_gets_names_without_the_switch_only_if_the_playbook_is_called_by_name(play, etc_hosts, tmp_path):
    (tmp_path / "own.yml").write_text("[import_playbook: aurora.cluster.hosts_controller]")
    play(os.path.relpath(tmp_path / "own", ROOT / "playbooks"), {"zk2": ZK2})
    assert etc_hosts.read_bytes() == BEFORE
    play("hosts_controller", {"zk2": ZK2})
    assert etc_hosts.read_bytes() == BEFORE + block("198.51.100.2\tzk2\n")


@pytest.mark.parametrize(
    ("machine", "arguments", "remedy"),
    [
        (ZK2, ["--limit", "zk"], "Run the playbook without --limit"),
        (ZK2, ["-e", "hosts_manage_controller=no"], "add -e hosts_manage_controller=true"),
        (ZK2, ["-e", "hosts_manage=no"], "add -e hosts_manage=true"),
        (ZK1, [], "also the machine zk. Run aurora.cluster.hosts"),
    ],
)
def test_a_call_by_name_does_not_succeed_without_the_names(play, etc_hosts, machine, arguments, remedy):
    _counts, said = play("hosts_controller", {"zk": machine}, *arguments, succeeds=False)
    assert (remedy in said, etc_hosts.read_bytes()) == (True, BEFORE)


def test_names_go_from_the_controller_whatever_the_switch_says(play, etc_hosts):
    machines = {"zk2": ZK2}
    counts, _said = play("hosts_controller", machines, hosts_manage_controller=True)
    assert counts == {"localhost": 1}
    assert etc_hosts.read_bytes() == BEFORE + block("198.51.100.2\tzk2\n")
    counts, _said = play("hosts_controller", machines)
    assert counts == {"localhost": 0}
    assert etc_hosts.read_bytes() == BEFORE + block("198.51.100.2\tzk2\n")
    for changed in (1, 0):
        counts, _said = play("hosts_controller", machines, "-e", "hosts_state=absent")
        assert counts == {"localhost": changed}
        assert etc_hosts.read_bytes() == BEFORE


@pytest.mark.parametrize("machines", [None, {}])
def test_names_go_from_the_controller_when_the_inventory_is_empty(play, etc_hosts, machines):
    etc_hosts.write_bytes(BEFORE + block("198.51.100.2\tzk2\n"))
    _counts, said = play("hosts_controller", machines, succeeds=False, hosts_manage_controller=True)
    assert "hosts_entries: no hosts given (the group is empty or does not exist)" in said
    assert etc_hosts.read_bytes() == BEFORE + block("198.51.100.2\tzk2\n")
    counts, _said = play("hosts_absent", machines)
    assert counts == {"localhost": 1}
    assert etc_hosts.read_bytes() == BEFORE


def test_where_no_names_are_nobody_has_to_become_root(play, etc_hosts):
    """A become method that cannot work stands for an ordinary user without a password."""
    counts, _said = play("hosts_absent", None, "-e", "ansible_become_exe=/bin/false")
    assert counts == {"localhost": 0}
    etc_hosts.write_bytes(BEFORE + block())
    _counts, said = play(
        "hosts_absent", None, "-e", "ansible_become_exe=/bin/false", "-e", "ansible_become_user=daemon", succeeds=False
    )
    assert "Run again as root or with --ask-become-pass" in said
    assert etc_hosts.read_bytes() == BEFORE + block()


def test_the_controller_takes_no_block_without_a_name_of_its_own(play, etc_hosts):
    machines = {"zk2": ZK2}
    _counts, said = play(
        "hosts_controller", machines, succeeds=False, hosts_manage_controller=True, hosts_block="example"
    )
    assert "hold entries for several clusters. Set aurora_cluster_name or hosts_block" in said
    assert etc_hosts.read_bytes() == BEFORE
    play(
        "hosts_controller", machines, hosts_manage_controller=True, hosts_block="example", aurora_cluster_name="example"
    )
    assert etc_hosts.read_bytes() == BEFORE + block("198.51.100.2\tzk2\n", name="example")


def test_two_inventories_that_share_a_block_are_told(play, etc_hosts):
    play("hosts_controller", {"zk2": ZK2}, hosts_manage_controller=True)
    _counts, said = play("hosts_controller", {"other": ZK2}, hosts_manage_controller=True)
    assert (
        "all previous names in the block 't' are being replaced: zk2 (198.51.100.2). If they came from another" in said
    )
    assert etc_hosts.read_bytes() == BEFORE + block("198.51.100.2\tother\n")


@pytest.mark.parametrize(
    ("address", "told"),
    [
        ("10.0.0.300", "n2: cluster_address is '10.0.0.300': '10.0.0.300' is not an IPv4 or IPv6 address"),
        (
            "{{ backend_ipp }}",
            "n2: cluster_address is set to a template that cannot be evaluated ('backend_ipp' is undefined)",
        ),
        (
            ["{{ backend_ipp }}"],
            "n2: cluster_address is set to a template that cannot be evaluated ('backend_ipp' is undefined)",
        ),
        ("{{ [1].foo.bar }}", "n2: cluster_address is set to a template that cannot be evaluated"),
        ("{{ 'x' | no_such_filter }}", "n2: cluster_address is set to a template that cannot be evaluated"),
        ("127.0.0.1", "n2: cluster_address is '127.0.0.1': other machines cannot reach a loopback address"),
        (None, "n2: cluster_address is None: not an IP address"),
    ],
)
def test_a_wrong_address_stops_the_playbook_before_anything_is_written(play, etc_hosts, address, told):
    machines = {
        "zk1": ZK1,
        "n2": {"ansible_host": "198.51.100.2", "ansible_connection": "local", "cluster_address": address},
    }
    _counts, said = play("hosts", machines, succeeds=False)
    assert told in said
    assert etc_hosts.read_bytes() == BEFORE


def test_a_run_that_changes_nothing_asks_each_machine_once(play, etc_hosts):
    play("hosts", {"zk1": ZK1})
    _counts, said = play("hosts", {"zk1": ZK1})
    tasks = re.findall(r"TASK \[aurora\.cluster\.hosts : ([^]]*)\] \*+ (\w+)", said)
    assert [task for task in tasks if "arg spec" not in task[0]] == [
        ("Validate the hosts file variables", "ok"),  # on the controller
        ("Generate the hosts file entries once for all machines", "ok"),
        ("Manage the cluster's entries in the hosts file", "ok"),
    ]


def test_names_of_one_address_keep_their_order(play, etc_hosts):
    """The first is the machine's own. It was another one in each run."""
    names = ["agent1", "build", "db", "master1", "web", "zk1"]
    play("hosts", dict.fromkeys(names, ZK1), "--limit=zk1")
    assert f"10.0.0.1\t{' '.join(names)}\n".encode() in etc_hosts.read_bytes()


def test_names_that_this_run_has_removed_are_written_again(play, etc_hosts):
    """What preflight saw of the hosts file is no longer true by then."""
    written = "127.0.0.1 localhost\n" + block("10.0.0.1\tzk1\n").decode()
    etc_hosts.write_text(written)
    seen = {"path": "/etc/hosts", "content": written, "hostname": "zk1", "machine": "0123 zk1"}
    machines = {"zk1": {**ZK1, "_common_machine": {"hosts": seen}}}
    counts, _said = play("hosts_absent", machines, "playbooks/hosts.yml")
    assert counts == {"zk1": 2, "localhost": 0}
    assert etc_hosts.read_text() == written


def test_hosts_files_are_left_alone_where_names_are_in_dns(play, etc_hosts):
    """No machine needs an address then. What was written before goes when somebody asks for that."""
    local = {"ansible_connection": "local"}
    play("hosts", {"zk1": ZK1})
    before = etc_hosts.read_bytes()
    counts, _said = play("hosts", {"zk1": local}, hosts_manage=False, hosts_manage_controller=True)
    assert counts == {"zk1": 0, "localhost": 0}
    assert etc_hosts.read_bytes() == before
    play("hosts_absent", {"zk1": local}, hosts_manage=False)
    assert etc_hosts.read_bytes() == BEFORE


def test_machines_are_asked_for_each_other_s_names(play, etc_hosts):
    etc_hosts.write_bytes(BEFORE + b"127.0.1.1 zk1\n198.51.100.2 zk2\n")
    machines = {name: {"ansible_connection": "local"} for name in ("zk1", "zk2")}
    _counts, said = play(
        "preflight", machines, "--skip-tags", "preflight_inventory", succeeds=False, hosts_manage=False
    )
    assert (
        "host zk1: the machine resolves its own name to 127.0.1.1, so other machines cannot reach its daemons" in said
    )
    assert "host zk2: the machine resolves its own name to 198.51.100.2, which is not assigned to any interface" in said


def test_machines_are_asked_for_a_name_that_hosts_files_leave_out(play, etc_hosts):
    etc_hosts.write_bytes(BEFORE + b"198.51.100.2 zk2\n")
    machines = {name: {"ansible_connection": "local"} for name in ("zk1", "zk2")}
    machines["zk1"]["cluster_address"] = "192.0.2.1"
    _counts, said = play(
        "preflight", machines, "--skip-tags", "preflight_inventory", succeeds=False, hosts_on_missing="warn"
    )
    assert "host zk2: the machine resolves its own name to 198.51.100.2, which is not assigned to any interface" in said
    assert "to an IPv4 address, and" not in said


def test_a_new_machine_is_made_known_to_those_that_limit_leaves_out(play, etc_hosts, tmp_path):
    """A new agent that was deployed with --limit could not be resolved by any other machine."""
    seen = {"_common_machine": {"hosts": {"as_wanted": False}}}
    told = {"hosts": "all", "gather_facts": False, "tasks": [{"ansible.builtin.set_fact": seen}]}
    hosts = {"ansible.builtin.import_playbook": str(ROOT / "playbooks/hosts.yml")}
    (tmp_path / "site.yml").write_text(yaml.safe_dump([told, hosts]))
    site = os.path.relpath(tmp_path / "site", ROOT / "playbooks")
    machines = {
        "zk1": ZK1,
        "zk2": {**ZK2, "ansible_connection": "local"},
        "gone": {"ansible_ssh_executable": "/bin/false"},
    }
    machines["gone"]["cluster_address"] = "10.0.0.3"
    _changed, said = play(site, machines, "--limit", "zk2")
    assert "changed: [zk2 -> zk1" in said
    assert "[zk2 -> gone" in said
    assert b"10.0.0.2\tzk2" in etc_hosts.read_bytes()
    assert " -> " not in play("hosts", machines, "--limit", "zk2")[1]
