# SPDX-License-Identifier: GPL-3.0-or-later
"""Who reaches the machines at all, and how one comes back that has shut itself off."""

from __future__ import annotations

import contextlib
import json
import subprocess

import pytest
from conftest import CLUSTER, ONE, OPERATOR, SCHEDULERS, THREE, TWO, USER, ask
from leaders import wait_for

RULES = "nft list table inet aurora_cluster"


def test_aurora_answers_with_tls():
    """The leader does, and the others say who that is."""
    assert sorted(ask(name, 8443, "/scheduler", OPERATOR)[0] for name in SCHEDULERS) == [200, 307, 307]


@pytest.mark.parametrize(
    "path", ["/quitquitquit", "/%61bortabortabort", "//logconfig", "/x/../mname/a/b/c/0", "/x/..;/quitquitquit"]
)
def test_nobody_ends_a_scheduler_through_its_proxy(path):
    assert ask(SCHEDULERS[0], 8443, path, body=b"")[0] == 403


def test_the_rules_hold_whatever_is_done_with_nftables_service():
    """Debian's unit clears all tables whenever it starts, reloads or stops."""
    machine = CLUSTER.machine(TWO)
    rules = machine.check_output(RULES)
    try:
        for done in ("start", "reload", "restart", "stop", "enable --now"):
            machine.check_output(f"systemctl {done} nftables")
            assert machine.check_output(RULES) == rules, done
        machine.check_output("systemctl stop aurora-cluster-firewall && systemctl reload nftables")
        assert machine.run(RULES).rc != 0, "somebody stopped them on purpose"
    finally:
        machine.check_output("systemctl start aurora-cluster-firewall && systemctl disable --now nftables")
    assert machine.check_output(RULES) == rules


@pytest.mark.parametrize(
    ("sender", "port", "answer"),
    [
        ("member", 22, "open"),
        ("stranger", 22, "silent"),
        ("stranger", 5051, "silent"),
        ("stranger", 31999, "closed"),  # where everybody is let in, and nobody listens
    ],
)
def test_only_members_are_let_in(sender, port, answer):
    member, target = CLUSTER.addresses[ONE], CLUSTER.addresses[TWO]
    stranger = f"{member.rpartition('.')[0]}.99"
    source = {"member": member, "stranger": stranger}[sender]
    knock = f"""
import socket
try:
    socket.create_connection(("{target}", {port}), timeout=3, source_address=("{source}", 0)).close()
    print("open")
except ConnectionRefusedError:
    print("closed")
except TimeoutError:
    print("silent")
"""
    machine = CLUSTER.machine(ONE)
    device = machine.check_output("ip -o -4 route get %s | sed 's/.* dev \\([^ ]*\\).*/\\1/'", target)
    machine.check_output("ip address add %s/24 dev %s", stranger, device)
    try:
        assert machine.check_output("/usr/bin/python3 -c %s", knock) == answer
    finally:
        machine.check_output("ip address del %s/24 dev %s", stranger, device)


@pytest.mark.beyond_core
def test_a_new_machine_is_allowed_by_a_machine_outside_the_run(tmp_path):
    """As hosts.yml does under --limit."""
    playbooks = USER.home / ".ansible/collections/ansible_collections/aurora/cluster/playbooks"
    allow = {"file": str(playbooks / "plays/tasks/allow_in_firewall.yml")}
    machines = {"_run_newcomers": [THREE], "_run_others": [TWO]}
    play = {"hosts": THREE, "gather_facts": False, "become": True, "vars": machines}
    (tmp_path / "allow.yml").write_text(json.dumps([{**play, "tasks": [{"ansible.builtin.include_tasks": allow}]}]))
    machine, file = CLUSTER.machine(TWO), "/etc/aurora-cluster/firewall.nft"
    rule = f"ip saddr {CLUSTER.addresses[THREE]} accept"
    machine.check_output(f"mv {file} /root/rules")
    try:
        without_rules = CLUSTER.play(tmp_path / "allow.yml")
        assert (without_rules.status, without_rules.changes) == (0, {}), without_rules.said
        machine.check_output(f"grep -vF '{rule}' /root/rules >{file} && nft --file {file}")
        assert rule not in machine.check_output(RULES)
        for changes in ({THREE: 1}, {}):
            run = CLUSTER.play(tmp_path / "allow.yml")
            assert (run.status, run.changes) == (0, changes), run.said
            assert machine.check_output(RULES).count(rule) == 1
    finally:
        machine.check_output(f"mv /root/rules {file} && nft --file {file}")


@pytest.mark.beyond_core
def test_a_network_that_leaves_out_the_controller_is_refused():
    run = CLUSTER.play("aurora.cluster.firewall", variables={"firewall_admin_cidrs": ["192.0.2.0/24"]})
    assert (run.status != 0, run.changes) == (True, {}), run.said
    assert "nor in firewall_admin_cidrs (192.0.2.0/24). Add the address to firewall_admin_cidrs." in run.words


@contextlib.contextmanager
def drop_new_logins(name):
    """One session stays open, and lifts the block when its input ends."""
    block = (
        "add table inet block; add chain inet block input { type filter hook input priority 0; }; "
        "add rule inet block input tcp dport 22 ct state new drop"
    )
    script = f"nft '{block}' && echo blocked && cat; nft delete table inet block"
    ssh = ["ssh", "-F", CLUSTER.state / "ssh_config", name, script]
    with subprocess.Popen(ssh, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as session:
        assert "blocked\n" in session.stdout
        yield
    assert session.returncode == 0


@pytest.mark.operation
def test_a_machine_that_does_not_see_the_controller_come_in_goes_back_to_its_former_rules():
    assert CLUSTER.play("aurora.cluster.firewall").status == 0  # whose connection is there for the next run
    machine = CLUSTER.machine(TWO)
    before = machine.check_output(RULES)
    wanted = {"firewall_public_ports": [31998], "firewall_undo_after": 20}
    with drop_new_logins(TWO):
        run = CLUSTER.play("aurora.cluster.firewall", "--limit", TWO, variables=wanted)
    assert run.status != 0, run.said
    assert "Reconnect with the new rules" in run.said.rpartition("TASK [")[2], run.said
    wait_for("the former rules", lambda: machine.check_output(RULES) == before, seconds=30)
