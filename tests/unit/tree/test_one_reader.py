# SPDX-License-Identifier: GPL-3.0-or-later
"""No playbook, role or plugin reads a user's value past plugins/plugin_utils/_inventory/reader.py.

Write `'NAME' | aurora.cluster._read` in a template, and `read(variables, "NAME")` in Python.
"""

from __future__ import annotations

import ast
import re
from collections.abc import Iterator
from pathlib import Path

import jinja2
import pytest
import yaml
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory import reader
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.roles import load_roles
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.values import form_of
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.options import find_prefix
from jinja2 import nodes

ROOT = Path(__file__).parents[3]
KNOWN = load_roles()
JINJA = jinja2.Environment(extensions=["jinja2.ext.do", "jinja2.ext.loopcontrols"])  # noqa: S701 nothing is rendered
CONDITIONS = ("when", "failed_when", "changed_when", "until", "that")
# Filters and functions that take the name of a variable.
BY_NAME = ("map", "selectattr", "rejectattr", "extract", "aurora.cluster.setting")


def is_converted(name: str) -> bool:
    """Tell whether the reader can return something else than the variable itself."""
    spec = reader._find_spec(name, KNOWN)
    duration = "shortest" in (form_of(name, KNOWN.forms) or {})
    return spec.get("type") == "bool" or duration or any(map(spec.get, ("commas", "text", "proxies", "per_run")))


CONVERTED = {name for name in KNOWN.options if is_converted(name)}


def list_templates(data: object) -> Iterator[str]:
    if isinstance(data, dict):
        for key, value in data.items():
            if key in CONDITIONS and "{{" not in str(value):
                yield from (f"{{{{ {one} }}}}" for one in (value if isinstance(value, list) else [value]))
            else:
                yield from list_templates(value)
    elif isinstance(data, list):
        for value in data:
            yield from list_templates(value)
    elif isinstance(data, str) and ("{{" in data or "{%" in data):
        yield data


def find_in_template(text: str) -> Iterator[str]:
    tree = JINJA.parse(text)
    own = {node.name for node in tree.find_all(nodes.Name) if node.ctx != "load"}
    used = [node.name for node in tree.find_all(nodes.Name) if node.name not in own]
    used += [node.attr for node in tree.find_all(nodes.Getattr) if node.attr != "machines"]  # a key of many results
    used += [node.arg.value for node in tree.find_all(nodes.Getitem) if isinstance(node.arg, nodes.Const)]
    for call in tree.find_all((nodes.Filter, nodes.Call)):
        if isinstance(call, nodes.Call) or call.name in BY_NAME:
            arguments = [*call.args, *(keyword.value for keyword in call.kwargs)]
            used += [argument.value for argument in arguments if isinstance(argument, nodes.Const)]
    yield from (f"{name} is read directly" for name in used if name in CONVERTED)
    # A variable without a spec is neither checked nor found when it is misspelt.
    for node in tree.find_all(nodes.Name):
        if node.ctx == "load" and find_prefix(node.name) not in ("", "inventory_") and node.name not in KNOWN.options:
            yield f"{node.name} is not in _preflight/variables.yml"
    if re.search(r"\|\s*(ansible\.builtin\.)?bool\b|convert_bool", text):
        yield "the filter bool knows fewer words than the reader"
    if re.search(r"split\((['\"]),\1\)", text):
        yield "a list is split at commas"


def find_in_python(text: str) -> Iterator[str]:
    for node in ast.walk(ast.parse(text)):
        gets = isinstance(node, ast.Call) and getattr(node.func, "attr", "") == "get" and node.args
        if gets and ast.unparse(node.func.value) == "self._task.args":  # a module's option, such as plan_file
            continue
        key = node.args[0] if gets else node.slice if isinstance(node, ast.Subscript) else None
        if isinstance(key, ast.Constant) and key.value in CONVERTED - {"machines"}:  # also a key of many results
            yield f"{key.value} is read directly"


@pytest.mark.filterwarnings("ignore:invalid escape sequence")  # Ansible escapes backslashes before Jinja parses
def test_playbooks_and_roles_use_the_reader():
    found = set()
    for path in [*ROOT.glob("playbooks/**/*.*"), *ROOT.glob("roles/*/[!fm]*/**/*.*")]:
        text = path.read_text(encoding="utf-8")
        templates = list_templates(yaml.safe_load(text)) if path.suffix == ".yml" else [text] * (path.suffix == ".j2")
        found |= {f"{path.relative_to(ROOT)}: {said}" for one in templates for said in find_in_template(one)}
    # Three values in a dictionary. Preflight takes only words for them that this filter knows.
    found.remove("roles/zookeeper/templates/zoo.cfg.j2: the filter bool knows fewer words than the reader")
    assert not found, "\n".join(sorted(found))


def test_plugins_use_the_reader():
    """The checks must get past an invalid value, so they use the reader's parts, such as is_true."""
    places = [path for floor in ("action", "lookup", "plugin_utils") for path in ROOT.glob(f"plugins/{floor}/**/*.py")]
    found = {
        f"{path.relative_to(ROOT)}: {said}"
        for path in places
        if path.parent.name not in ("_preflight", "_inventory")
        for said in find_in_python(path.read_text(encoding="utf-8"))
    }
    assert not found, "\n".join(sorted(found))


@pytest.mark.parametrize(
    "task",
    [
        "when: reset_data",
        "when: [true, not hosts_manage]",
        "a: '{{ jobs_only | default([]) }}'",
        "a: '{{ hostvars[host].firewall_enabled }}'",
        "a: \"{{ hostvars[host]['firewall_enabled'] }}\"",
        "a: \"{{ hostvars.values() | selectattr('firewall_enabled') }}\"",
        "a: \"{{ lookup('vars', 'machines') }}\"",
        "when: something_new | bool",
        "a: \"{{ something_new.split(',') }}\"",
        "when: restore_something_new",
    ],
)
def test_a_way_round_the_reader_is_found_in_a_task(task):
    assert [said for one in list_templates(yaml.safe_load(task)) for said in find_in_template(one)]


@pytest.mark.parametrize("code", ["given.get('update_machines_outage', False)", "variables['jobs_only']"])
def test_a_way_round_the_reader_is_found_in_python(code):
    assert list(find_in_python(code))
