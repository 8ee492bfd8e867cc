# SPDX-License-Identifier: GPL-3.0-or-later
"""Where code may live: what Ansible calls, the controller's code below it, and what goes to machines at the bottom (docs/architecture.md)."""

from __future__ import annotations

import ast
import graphlib
import re
from pathlib import Path

from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS

PLUGINS = Path(__file__).parents[3] / "plugins"
FILES = {path.relative_to(PLUGINS).with_suffix("").as_posix(): path for path in PLUGINS.rglob("*.py")}
OURS = "ansible_collections.aurora.cluster.plugins."


def imports(path: Path) -> set[str]:
    """Return the files of plugins/ that a file imports."""
    found = set()
    for node in ast.walk(ast.parse(path.read_text())):
        if isinstance(node, ast.ImportFrom) and (node.module or "").startswith(OURS):
            module = node.module.removeprefix(OURS).replace(".", "/")
            found |= {module, *(f"{module}/{name.name}" for name in node.names)}
        elif isinstance(node, ast.ImportFrom) and node.level == 1:  # in a file that Aurora's programs have too
            found.add(f"{path.parent.relative_to(PLUGINS)}/{node.module}")
    return found & FILES.keys()


IMPORTS = {name: imports(path) for name, path in FILES.items()}


def test_imports_only_go_down():
    floors = {"module_utils": 0, "plugin_utils": 1}

    def floor(name: str) -> int:
        return floors.get(name.partition("/")[0], 2)

    up = {(name, other) for name, others in IMPORTS.items() for other in others if floor(other) > floor(name)}
    among_plugins = {(name, other) for name, others in IMPORTS.items() for other in others if floor(other) == 2}
    assert up | among_plugins == set()


def test_files_do_not_import_in_a_circle():
    """A circle fails only if a certain file is imported first, so other tests can miss it."""
    assert set(graphlib.TopologicalSorter(IMPORTS).static_order()) == FILES.keys()  # a CycleError names the files


def test_what_goes_to_machines_is_loaded_by_a_module():
    loaded, todo = set(), {name for name in FILES if name.startswith("modules/")}
    while todo:
        name = todo.pop()
        loaded.add(name)
        todo |= IMPORTS[name] - loaded
    assert {
        name for name in FILES if name.startswith("module_utils/") and not name.endswith("/__init__")
    } - loaded == set()


def test_only_the_cards_are_keyed_by_component():
    """Another table would have to be found by whoever adds a component."""
    tables = [
        f"{name}:{node.lineno}"
        for name, path in FILES.items()
        for node in ast.walk(ast.parse(path.read_text()))
        if isinstance(node, ast.Dict) and {getattr(key, "value", None) for key in node.keys} & COMPONENTS.keys()
    ]
    lists = [
        path.relative_to(PLUGINS).as_posix()
        for path in PLUGINS.rglob("*.yml")
        if path.stem not in COMPONENTS and re.search(rf"^({'|'.join(COMPONENTS)}):", path.read_text(), re.MULTILINE)
    ]
    assert [table for table in tables if not table.startswith("module_utils/_components:")] + lists == []


def test_preflight_is_not_a_library():
    """Its neighbours call preflight through these files. Code that both need is in plugin_utils or _inventory."""
    inside = "plugin_utils/_preflight/"
    used = {other for name, others in IMPORTS.items() if not name.startswith(inside) for other in others}
    assert {name.removeprefix(inside) for name in used if name.startswith(inside)} == {
        "asked",
        "cluster_problems",
        "findings",
        "machine_problems",
        "option_problems",
        "owners",
        "role_machine",
        "role_parameters",
        "role_place",
        "senders",
    }
