# SPDX-License-Identifier: GPL-3.0-or-later
"""Preflight reuses the values that it has evaluated, and still sees what Ansible sees."""

from __future__ import annotations

import itertools

from ansible.parsing.dataloader import DataLoader
from ansible.vars.hostvars import HostVarsVars
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.hostvars import plain_in_turn

VARIABLES = """
number: "{{ 2 + 3 }}"
address: "192.0.2.{{ number + 1 }}"
braces: "{{ '{{ number }}' }}"
unsafe: !unsafe "{{ number }}"
all: ["{{ address }}", "{{ braces }}", "x{{ braces }}", "{{ unsafe }}", "{{ number }}"]
"""


def test_values_are_ansibles_in_any_order(tmp_path):
    (tmp_path / "vars.yml").write_text(VARIABLES)
    loader = DataLoader()
    raw = loader.load_from_file(str(tmp_path / "vars.yml"), trusted_as_template=True)
    expected = dict(HostVarsVars(raw, loader, "a"))
    assert expected["all"] == ["192.0.2.6", "{{ number }}", "x{{ number }}", "{{ number }}", 5]
    for names in itertools.permutations(raw):
        assert plain_in_turn(raw, names, loader, "a") == expected
    assert raw["number"] == "{{ 2 + 3 }}"
