# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

from types import SimpleNamespace

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._hosts.seen import machine
from ansible_collections.aurora.cluster.plugins.plugin_utils._hosts.here import hosts_here
from jinja2 import Undefined


@pytest.mark.parametrize(
    ("variables", "expected"),
    [
        ({"ansible_connection": "local", "ansible_host": "198.51.100.1"}, True),
        ({"ansible_connection": "ansible.builtin.local"}, True),
        ({"ansible_host": "127.0.0.1"}, True),
        ({"ansible_host": "::1", "ansible_port": 22}, True),
        ({"ansible_host": "localhost"}, True),
        ({"ansible_host": "LOCALHOST"}, True),
        ({"ansible_host": "localhost.localdomain"}, True),
        ({"ansible_host": "ip6-localhost"}, True),
        ({"ansible_ssh_host": "127.0.0.1"}, True),
        ({"ansible_host": "127.0.0.1", "ansible_port": "2222"}, False),
        ({"ansible_host": "127.0.0.1", "ansible_ssh_port": 2222}, False),
        ({"ansible_host": "127.0.0.1", "ansible_ssh_host": "198.51.100.1"}, False),
        ({"ansible_host": "198.51.100.1"}, False),
        ({"ansible_host": "198.51.100.1", "__hosts_written": {"machine": machine()}}, True),
        ({"ansible_host": "198.51.100.1", "__hosts_written": {"machine": machine() + "x"}}, False),
        ({"ansible_host": "198.51.100.1", "__hosts_written": {"msg": "failed"}}, False),
        ({"ansible_host": Undefined(name="x")}, False),
        ({}, False),
    ],
)
def test_a_host_that_is_this_computer_is_known(variables, expected):
    hostvars = {"zk1": variables, "zk2": {"ansible_host": "198.51.100.9"}}
    assert hosts_here(["zk1", "zk2"], hostvars) == ["zk1"] * expected


def test_a_host_at_an_address_of_this_computer_is_known(monkeypatch):
    """A loopback address stands for one that others reach this computer at."""
    monkeypatch.setattr(
        "ansible_collections.aurora.cluster.plugins.plugin_utils._hosts.here.is_loopback", lambda _address: False
    )
    hostvars = {
        "127.0.0.1": {},
        "zk1": {"ansible_host": "127.0.0.1"},
        "zk2": {"ansible_host": "127.0.0.1", "ansible_port": 2222},
        "zk3": {"ansible_host": "198.51.100.1"},
    }
    assert hosts_here(list(hostvars), hostvars) == ["127.0.0.1", "zk1"]


def test_a_host_that_has_the_name_of_this_computer_is_known_by_its_address(monkeypatch):
    known = {"vm": "127.0.1.1", "vm.example.org": "127.0.0.1", "VM.example.net": "198.51.100.1"}
    monkeypatch.setattr("os.uname", lambda: SimpleNamespace(nodename="vm"))
    monkeypatch.setattr("socket.getaddrinfo", lambda name, _port: [(0, 0, 0, "", (known[name], 0))])
    assert hosts_here([*known, "zk1"], {name: {} for name in [*known, "zk1"]}) == ["vm", "vm.example.org"]


def test_localhost_is_this_computer():
    assert hosts_here(["localhost"], {"localhost": {}}) == ["localhost"]
    assert hosts_here([], {}) == []
