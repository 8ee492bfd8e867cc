# SPDX-License-Identifier: GPL-3.0-or-later
"""What is asked for in vain, or cannot be told apart: the inventory lists what it can, and says what is missing."""

from __future__ import annotations

import pytest
from ansible.errors import AnsibleParserError
from doubles.cloudstack import Fault


def test_an_account_in_another_case_is_the_same(double, read):
    double.add_machine("m")
    assert read(account="Alice").names == ["m"]


def test_a_misspelt_account_is_told(double, read):
    double.add_machine("m")
    seen = read(account="alise")
    assert seen.names == []
    assert seen.warnings == ["No machines belong to account 'alise' (1 checked). Similar names: alice."]


@pytest.mark.parametrize("code", [432, 531])
def test_forwarded_ports_that_are_not_told_cost_no_machine(double, read, code):
    double.add_machine("m")
    double.cloud.faults.append(Fault("listPortForwardingRules", "not for you", code, where="call", times=None))
    seen = read(ansible_host=["port_forward", "public", "default"])
    assert seen.names == ["m"]
    [warning] = seen.warnings
    assert "Cannot list port forwarding rules" in warning
    assert f"not for you ({code})" in warning


def test_domains_of_one_name_are_told_apart(double, read):
    for parent in "ab":
        double.cloud.add("domain", {"id": f"id-{parent}", "name": "dev", "path": f"ROOT/{parent}/dev"})
    with pytest.raises(AnsibleParserError, match=r"these IDs: id-a \(ROOT/a/dev\), id-b \(ROOT/b/dev\)"):
        read(domain="dev")
