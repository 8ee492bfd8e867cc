# SPDX-License-Identifier: GPL-3.0-or-later
"""A fact of one playbook is no variable of another, because roles read both by their names. Nor is a variable of the user's."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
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


# Ansible's own names, and the collection's documented variables.
OURS = r"ansible_|aurora_|build_|cluster_|collect_|devtools_|firewall_|hosts_|instances_|inventory_|mesos_|(backup_schedule|hostvars|item)$"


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
    found = {path: find_optional_names(yaml.safe_load(path.read_text(encoding="utf-8"))) for path in PLAYBOOKS}
    assert {name: optional for name, optional in found.items() if optional} == {}


@pytest.fixture(scope="module")
def files():
    paths = [*PLAYBOOKS, *(Path(__file__).parents[3] / "roles").glob("*/tasks/**/*.yml")]
    return [yaml.load(path.read_text(encoding="utf-8"), yaml.CSafeLoader) for path in paths]


def list_values(part: object, key: str) -> set[str]:
    if isinstance(part, list):
        return {value for each in part for value in list_values(each, key)}
    if not isinstance(part, dict):
        return set()
    return ({part[key]} if key in part else set()) | list_values(list(part.values()), key)


def test_no_internal_variable_has_a_plain_name(files):
    """A user's -e, register and set_fact win against `vars`. With -e component=shop, site.yml left out all ensembles."""
    internal = names(files, "vars") | list_values(files, "loop_var") | list_values(files, "index_var")
    assert "_run_component" in internal
    assert {name for name in internal if not re.match(f"_|zookeeper_|{OURS}", name)} == set()


def test_no_result_has_the_name_of_a_variable_in_any_playbook(files):
    """A result stays for the later playbooks of a command."""
    assert list_values(files, "register") & names(files, "vars") == {"_common_machine"}  # the role hosts passes it on
