# SPDX-License-Identifier: GPL-3.0-or-later
"""The files of a program can be read one after another, because none needs one that needs it."""

import ast
import graphlib

import pytest
from conftest import SOURCE

ROOMS = sorted(path.parent for path in SOURCE.glob("aurora/*/**/__init__.py"))


def needed(path):
    """The other files of the room that a file imports, wherever in it, also for types alone."""
    found = [node for node in ast.walk(ast.parse(path.read_text())) if isinstance(node, ast.ImportFrom)]
    beside = [node for node in found if node.level == 1]
    return {name for node in beside for name in ([node.module] if node.module else [a.name for a in node.names])}


@pytest.mark.parametrize("room", ROOMS, ids=lambda room: room.name)
def test_imports_go_in_no_circle(room):
    files = {path.stem: needed(path) for path in room.glob("*.py")}
    assert {*graphlib.TopologicalSorter(files).static_order()} >= {*files}  # CycleError names the files of a circle


def test_there_are_rooms():
    assert {room.name for room in ROOMS} >= {"client", "common", "executor", "observer", "scheduler"}
