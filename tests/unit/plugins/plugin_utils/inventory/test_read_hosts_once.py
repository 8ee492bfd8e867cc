# SPDX-License-Identifier: GPL-3.0-or-later
"""A filter composes each host's variables once in a call, and keeps nothing for the next call."""

from __future__ import annotations

from unittest.mock import Mock

import pytest
from ansible.inventory.manager import InventoryManager
from ansible.parsing.dataloader import DataLoader
from ansible.vars.hostvars import HostVars
from ansible.vars.manager import VariableManager
from ansible_collections.aurora.cluster.plugins.plugin_utils._errors.crash_reports import guarded


@pytest.fixture
def hostvars():
    loader = DataLoader()
    inventory = InventoryManager(loader, sources="a,b")
    for name, host in inventory.hosts.items():
        host.set_variable("rack", name)
    return HostVars(inventory, VariableManager(loader=loader, inventory=inventory), loader)


def test_each_call_reads_each_host_once(hostvars):
    manager = hostvars._variable_manager
    manager.get_vars = Mock(wraps=manager.get_vars)
    list_racks = guarded("racks", lambda given: [given[host]["rack"] for host in "aba"])
    assert (list_racks(hostvars), manager.get_vars.call_count) == (["a", "b", "a"], 2)
    manager.set_nonpersistent_facts("a", {"rack": "new"})
    assert list_racks(hostvars) == ["new", "b", "new"]
