# SPDX-License-Identifier: GPL-3.0-or-later
"""The option owner lists what the module manages. The other options list more."""

from __future__ import annotations

import pytest
from ansible.errors import AnsibleParserError


@pytest.mark.parametrize(
    ("user", "options", "listed"),
    [
        ("alice", {"owner": ""}, ["alice"]),
        ("alice", {"owner": "{{ 'Green' }}"}, ["green"]),
        ("alice", {"owner": "{{ none }}"}, ["alice"]),
        ("alice", {}, ["alice", "green"]),
        ("carol", {"owner": ""}, ["carol"]),
        ("carol", {"projects": ["none"]}, ["alice", "carol"]),
    ],
)
def test_whose_machines_are_listed(read, double, user, options, listed):
    double.add_machine("alice")
    double.add_machine("carol", account="carol")
    double.add_machine("green", project="green")
    assert read(**double.options(user), **options).names == listed


def test_owner_overrides_no_other_option_silently(read, double):
    with pytest.raises(AnsibleParserError, match="`owner` cannot be combined"):
        read(owner="", projects=["green"])


def test_a_machine_whose_removal_was_interrupted_keeps_its_name(read, double):
    row = double.add_machine("web")
    row["name"] = f"gone-{row['id'][:8]}-web"
    assert read().names == ["web"]
