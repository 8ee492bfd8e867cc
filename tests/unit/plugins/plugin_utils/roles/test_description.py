# SPDX-License-Identifier: GPL-3.0-or-later
"""The lists in a role's description become files, directories, programs and environments."""

from __future__ import annotations

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._roles import description
from jinja2 import StrictUndefined, UndefinedError

ROOTS = {"owner": "root", "group": "root"}


def lookup(plugin, term, **options):
    return f"{plugin} {term} {options}"


def test_a_file_has_its_content_from_one_of_three_keys():
    files = [
        {"path": "/a", "content": "text", "mode": "0600", "secret": True, "form": ""},
        {"path": "/b", "template": "b.j2", "template_vars": {"draft": False}, "form": "json"},
        {"path": "/c", "src": "c.py", "group": "mesos", "secret": False},
    ]
    template = "ansible.builtin.template b.j2 {'template_vars': {'draft': False}}"
    assert description.expand_files(files, lookup) == {
        "/a": {"content": "text", **ROOTS, "mode": "0600", "secret": True},
        "/b": {"content": template, **ROOTS, "mode": "0644", "form": "json"},
        "/c": {"content": "ansible.builtin.file c.py {'rstrip': False}", **ROOTS, "group": "mesos", "mode": "0644"},
    }


def test_lists_of_files_hold_lists_and_finished_files():
    files = [[{"path": "/a", "src": "a"}, {"path": "/b", "src": "b", "when": False}], {"/c": {"content": ""}}, {}]
    assert description.list_file_paths(files) == ["/a", "/c"]


def test_only_what_is_wanted_needs_a_value():
    file = {"path": "/a", "content": StrictUndefined("no secrets")}
    assert description.expand_description({"files": [{**file, "when": False}]}, lookup) == {"files": {}}
    for when in (True, StrictUndefined("misspelt")):
        with pytest.raises(UndefinedError):
            description.expand_description({"files": [{**file, "when": when}]}, lookup)


def test_a_daemon_is_expanded_and_an_expanded_one_stays():
    daemon = {
        "when": True,
        "directories": [{"path": "/data", "owner": "mesos"}],
        "environment": [{"A": 1, "B": 1}, {"B": 2, "when": False}],
        "programs": [{"install_method": "package", "package": "mesos", "version": "1", "dependencies": ["curl=7"]}],
    }
    expanded = description.expand_description({"daemons": [daemon, {"when": False}]}, lookup)
    assert expanded["daemons"] == [
        {
            "directories": {"/data": {"owner": "mesos", "group": "root", "mode": "0755"}},
            "environment": {"A": 1, "B": 2, "when": False},
            "programs": [{"name": "mesos", "version": "1"}, {"name": "curl"}],
        }
    ]
    assert description.expand_description(expanded, lookup) == expanded
