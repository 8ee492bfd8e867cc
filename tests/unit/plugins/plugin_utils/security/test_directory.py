# SPDX-License-Identifier: GPL-3.0-or-later
"""A secrets directory is found in one way, and belongs to one cluster."""

from __future__ import annotations

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.directory import find_directory


@pytest.mark.parametrize(
    ("named", "inventory_dir", "found"),
    [
        ("/srv/keys", "/srv", "/srv/keys"),
        ("", "/srv", "/srv/.secrets"),
        (None, None, "./.secrets"),
        ("", "None", "./.secrets"),  # ansible-playbook -i host,
    ],
)
def test_the_directory_is_the_named_one_or_lies_beside_the_inventory(named, inventory_dir, found):
    assert find_directory(named, inventory_dir) == found
