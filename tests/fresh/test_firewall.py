# SPDX-License-Identifier: GPL-3.0-or-later
"""Real packets on a bridge under a dropping firewall. The "computer" and its machines are network namespaces of the test."""

from __future__ import annotations

import contextlib
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest

ALLOW = Path(__file__).parents[2] / "roles/instances_local/files/allow.sh"
BRIDGE, CACHE, PORT, OTHER_PORT = "ac-test", "10.63.255.1", 3143, 22
LISTEN = f"""
import socket, sys
servers = [socket.create_server(("", port)) for port in ({PORT}, {OTHER_PORT})]
print("ready", flush=True)
sys.stdin.read()
"""
REPLIES = "iptables -A {} -m conntrack --ctstate ESTABLISHED -j ACCEPT"
UFW = f"iptables -P FORWARD DROP; iptables -P INPUT DROP; {REPLIES.format('INPUT')}"


class Host:
    """A network namespace with two listening ports. It ends with its process."""

    def __init__(self, stack: contextlib.ExitStack) -> None:
        command = ["unshare", "--net", sys.executable, "-c", LISTEN]
        process = stack.enter_context(subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE))
        assert process.stdout.readline() == b"ready\n"
        self.pid = process.pid

    def run(self, script: str) -> str:
        command = ["nsenter", f"--target={self.pid}", "--net", "bash", "-ec", script]
        return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout

    def reaches(self, address: str, port: int) -> bool:
        connect = f"import socket; s = socket.socket(); s.settimeout(3); print(s.connect_ex(('{address}', {port})))"
        return self.run(f'{sys.executable} -c "{connect}"') == "0\n"


@pytest.fixture
def hosts() -> Iterator[tuple[Host, Host]]:
    """The computer, and the first of its two machines."""
    with contextlib.ExitStack() as stack:
        computer, *machines = (Host(stack) for _host in range(3))
        computer.run(
            f"""ip link add {BRIDGE} up type bridge; ip address add 10.70.0.1/24 dev {BRIDGE}
            ip link set lo up; ip address add {CACHE}/32 dev lo
            echo 1 >/proc/sys/net/bridge/bridge-nf-call-iptables || {{ echo 'Run: modprobe br_netfilter' >&2; false; }}"""
        )
        for number, machine in enumerate(machines, 2):
            computer.run(f"ip link add v{number} up master {BRIDGE} type veth peer name host0 netns {machine.pid}")
            machine.run(
                f"ip link set host0 up; ip address add 10.70.0.{number}/24 dev host0; ip route add {CACHE} via 10.70.0.1"
            )
        yield computer, machines[0]


def allow(computer: Host, action: str, port: int = PORT) -> list[str]:
    return computer.run(f"sh {ALLOW} {action} {BRIDGE} {CACHE} {port}").splitlines()


def find_blocked_chains(computer: Host, machine: Host) -> set[str]:
    paths = {
        "FORWARD": machine.reaches("10.70.0.3", OTHER_PORT),
        "INPUT": machine.reaches(CACHE, PORT),
        "OUTPUT": computer.reaches("10.70.0.2", OTHER_PORT),
    }
    return {chain for chain, is_open in paths.items() if not is_open}


@pytest.mark.parametrize(
    ("firewall", "chains"),
    [
        pytest.param("true", set(), id="none"),
        pytest.param("iptables -P FORWARD DROP", {"FORWARD"}, id="docker"),
        pytest.param(UFW, {"FORWARD", "INPUT"}, id="ufw"),
        pytest.param(
            f"{UFW}; iptables -P OUTPUT DROP; {REPLIES.format('OUTPUT')}",
            {"FORWARD", "INPUT", "OUTPUT"},
            id="ufw-outgoing",
        ),
        pytest.param("iptables -A FORWARD -j REJECT", {"FORWARD"}, id="last-rule"),
        pytest.param("iptables -A FORWARD -m comment --comment '999 drop all' -j DROP", {"FORWARD"}, id="comment"),
        pytest.param(
            "iptables -N LOGDROP; iptables -A LOGDROP -j DROP; iptables -A FORWARD -j LOGDROP", {"FORWARD"}, id="chain"
        ),
    ],
)
def test_only_the_needed_rules_are_added_and_then_removed(hosts, firewall, chains):
    computer, machine = hosts
    before = computer.run(f"{firewall}; iptables -S")
    assert find_blocked_chains(computer, machine) == chains

    planned = allow(computer, "--dry-run add")
    assert computer.run("iptables -S") == before
    assert allow(computer, "add") == planned
    assert sorted(line.split()[2] for line in planned) == sorted(chains)
    assert find_blocked_chains(computer, machine) == set()
    assert machine.reaches(CACHE, OTHER_PORT) == ("INPUT" not in chains)
    assert allow(computer, "add") == allow(computer, "--dry-run add") == []

    planned = allow(computer, "--dry-run remove")
    assert allow(computer, "remove") == planned
    assert computer.run("iptables -S") == before
    assert allow(computer, "remove") == []


def test_rules_of_the_user_and_of_other_sets_stay(hosts):
    computer, _machine = hosts
    computer.run(
        f"{UFW}; iptables -I FORWARD -i {BRIDGE} -o {BRIDGE} -j ACCEPT; sh {ALLOW} add {BRIDGE}2 {CACHE} {PORT}"
    )
    before = computer.run("iptables -S")
    allow(computer, "add")
    allow(computer, "remove")
    assert computer.run("iptables -S") == before


def test_another_port_replaces_the_rule(hosts):
    computer, machine = hosts
    before = computer.run(f"{UFW}; iptables -S")
    allow(computer, "add", OTHER_PORT)
    allow(computer, "add")
    assert (machine.reaches(CACHE, PORT), machine.reaches(CACHE, OTHER_PORT)) == (True, False)
    allow(computer, "remove", OTHER_PORT)
    assert computer.run("iptables -S") == before
