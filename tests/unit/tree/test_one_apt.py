# SPDX-License-Identifier: GPL-3.0-or-later
"""Only plugins/module_utils/_apt calls apt, so that every call waits for locks, follows pins and holds, and reports why it failed."""

from __future__ import annotations

import ast
import re
from pathlib import Path

import pytest
import yaml

ROOT = Path(__file__).parents[3]
MODULES = re.compile(r"(ansible\.(builtin|legacy)\.)?(apt|apt_repository|package|dpkg_selections)")
COMMAND = re.compile(
    r"(?<![`\w./-])(?<!C\()(?<!and run )(/usr/bin/)?("
    r"(apt|apt-get|aptitude)( +-\S+)* +(install|reinstall|remove|purge|autoremove|update|upgrade|full-upgrade|dist-upgrade)\b"
    r"|apt-mark +(un)?hold|dpkg( +-\S+)* +(-[irP]|--(install|remove|purge|configure|unpack))\b)"
)
PROSE = ("name", "msg", "description", "short_description")
# These run on the controller with a private state directory, where no other apt runs: for the image of local machines, and for bundles.
PRIVATE = (
    "roles/instances_local/files/add_packages.sh",
    "roles/instances_local/templates/image.sh.j2",
    "plugins/modules/deb_bundle.py",
)


def find_in_tasks(node: object) -> list[str]:
    if isinstance(node, dict):
        found = [key for key in node if MODULES.fullmatch(str(key)) and ("name" in node or "." in key)]
        return found + [call for key, value in node.items() if key not in PROSE for call in find_in_tasks(value)]
    if isinstance(node, list):
        if all(isinstance(word, str) for word in node):
            return find_in_tasks(" ".join(node))
        return [call for value in node for call in find_in_tasks(value)]
    return [found[0] for found in COMMAND.finditer(str(node))]


def find_in_python(source: str) -> list[str]:
    """Return Ansible's modules for apt, and commands in texts and lists. A message puts a command into backticks."""
    found = []
    for node in ast.walk(ast.parse(source)):
        if isinstance(node, (ast.List, ast.Tuple)):
            words = [each.value for each in node.elts if isinstance(each, ast.Constant) and isinstance(each.value, str)]
            found += ["apt-get"] if "apt-get" in words and "indextargets" not in words else find_in_tasks(words)
        elif isinstance(node, ast.Constant) and isinstance(node.value, str):
            found += [node.value] if "." in node.value and MODULES.fullmatch(node.value) else find_in_tasks(node.value)
    return found


def find_in_file(path: Path) -> list[str]:
    text = path.read_text(errors="replace")
    if not re.search("apt|dpkg|package", text):
        return []
    if path.suffix == ".yml":
        return find_in_tasks(yaml.load(text, yaml.CBaseLoader))  # noqa: S506 # it makes only texts
    return find_in_python(text) if path.suffix == ".py" else find_in_tasks(text)


def test_nothing_else_calls_apt():
    paths = [
        path for place in ("playbooks", "roles", "plugins") for path in (ROOT / place).rglob("*") if path.is_file()
    ]
    names = {
        str(path.relative_to(ROOT)): path
        for path in paths
        if path.suffix not in (".md", ".pyc") and path.parent.name != "_apt"
    }
    found = {name: calls for name, path in names.items() if name not in PRIVATE and (calls := find_in_file(path))}
    assert found == {}, "Use aurora.cluster.deb_packages in tasks, and module_utils/_apt in modules."


@pytest.mark.parametrize(
    "task",
    [
        "ansible.builtin.apt: {name: a}",
        "{name: A, package: {name: a}}",
        "shell: cd / && apt-get -y install a",
        "command: {argv: [dpkg, --purge, a]}",
    ],
)
def test_a_task_that_calls_apt_is_found(task):
    assert find_in_tasks([yaml.safe_load(task)])


@pytest.mark.parametrize(
    "source",
    [
        'run(["apt-get", *words])',
        'run(["apt-get", "update"])',
        'module("ansible.builtin.apt")',
        'shell(f"dpkg -i {file}")',
    ],
)
def test_code_that_calls_apt_is_found(source):
    assert find_in_python(source)
