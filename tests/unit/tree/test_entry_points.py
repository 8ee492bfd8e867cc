# SPDX-License-Identifier: GPL-3.0-or-later
"""Ansible merges the machines' includes of one role, even if their tasks_from differ. Only a loop's item keeps them apart."""

from __future__ import annotations

import re
from pathlib import Path

ROOT = Path(__file__).parents[3]


def test_a_computed_entry_point_is_the_item_of_a_loop():
    is_item = {}
    for file in [*ROOT.glob("playbooks/**/*.yml"), *ROOT.glob("roles/*/tasks/**/*.yml")]:
        text = file.read_text(encoding="utf-8")
        for expression in re.findall(r"tasks_from: .*?\{\{ (.*) \}\}", text):
            is_item[file.name, expression] = f"loop_var: {expression.partition('.')[0]}" in text
    assert is_item
    assert [place for place, right in is_item.items() if not right] == []
