# SPDX-License-Identifier: GPL-3.0-or-later
"""A fact of one playbook is no variable of another, because roles read both by their names. Nor is a variable of the user's."""

from __future__ import annotations

import re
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


# Ansible's own names, the collection's documented variables, and what each importing playbook sets.
OURS = r"ansible_|aurora_|build_|cluster_|collect_|devtools_|firewall_|hosts_|instances_|inventory_|mesos_|(backup_schedule|component|hostvars|item|title)$"


def find_optional_names(playbook: object) -> set[str]:
    """Return the plain names that a playbook reads if they are set, and does not set itself."""
    text = yaml.safe_dump(playbook, width=10**6)
    read = re.findall(
        r"(?:\{\{|[(,+~]|\b(?:if|else|and|or|not|in|when:)) *([a-z]\w*) (?:\| default|is (?:not |un)?defined)", text
    )
    return {name for name in read if not re.match(OURS, name)} - names(playbook, "vars")


def test_no_variable_of_another_role_steers_a_playbook():
    """With `restart: true` in an inventory, each run of site.yml restarted all daemons."""
    assert find_optional_names([{"when": "x and restart | default(false)"}]) == {"restart"}
    found = {path.name: find_optional_names(yaml.safe_load(path.read_text(encoding="utf-8"))) for path in PLAYBOOKS}
    assert {name: optional for name, optional in found.items() if optional} == {}
