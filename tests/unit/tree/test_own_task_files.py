# SPDX-License-Identifier: GPL-3.0-or-later
"""A role runs only its own task files. For a bare name, Ansible may take a file in the user's ./tasks instead."""

from __future__ import annotations

import re
from pathlib import Path

ROLES = Path(__file__).parents[3] / "roles"
LOADING = re.compile(r"(?:include|import)_tasks:(?:\s+file:)?\s+(.*)")
LOADED = [(file, name) for file in ROLES.glob("*/tasks/**/*.yml") for name in LOADING.findall(file.read_text())]


def test_each_task_file_is_loaded_by_its_full_path():
    assert LOADED
    assert [(file, name) for file, name in LOADED if not name.startswith('"{{ role_path }}/')] == []


def test_each_loaded_file_exists():
    """ansible-lint does not follow a path with a variable. Some files of _common run within a component's role."""
    missing = []
    for file, name in LOADED:
        path = name.split('"')[1].removeprefix("{{ role_path }}/")
        role = ROLES / file.relative_to(ROLES).parts[0]
        places = [role, ROLES / "zookeeper"] if role.name == "_common" else [role]
        if "{{" not in path and not any((place / path).is_file() for place in places):
            missing.append((file, name))
    assert missing == []
