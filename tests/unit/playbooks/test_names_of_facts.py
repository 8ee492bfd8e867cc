# SPDX-License-Identifier: GPL-3.0-or-later
"""A fact of one playbook is no variable of another, because roles read both by their names."""

from __future__ import annotations

from pathlib import Path

import yaml

PLAYBOOKS = sorted((Path(__file__).parents[3] / "playbooks").rglob("*.yml"))


def names(part: object, key: str) -> set[str]:
    """Return the names below each `vars` or `set_fact` of a playbook."""
    if isinstance(part, list):
        return {name for each in part for name in names(each, key)}
    if not isinstance(part, dict):
        return set()
    own = set(part[key]) if isinstance(part.get(key), dict) else set()
    return own.union(*(names(each, key) for each in part.values()))


def test_no_fact_has_the_name_of_another_playbooks_variable():
    playbooks = {path: yaml.safe_load(path.read_text(encoding="utf-8")) for path in PLAYBOOKS}
    variables = {path: names(playbook, "vars") for path, playbook in playbooks.items()}
    facts = {path: names(playbook, "ansible.builtin.set_fact") for path, playbook in playbooks.items()}
    assert any(facts.values())
    assert any(variables.values())
    found = {
        (fact.name, variable.name, name)
        for fact in PLAYBOOKS
        for variable in PLAYBOOKS
        for name in facts[fact] & variables[variable]
        if fact != variable and name.startswith("__aurora_cluster_")
    }
    assert found == set()
