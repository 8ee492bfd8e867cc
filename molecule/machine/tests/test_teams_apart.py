# SPDX-License-Identifier: GPL-3.0-or-later
"""Tasks of different roles are apart on a real kernel, with the systemd and the system bus of a cloud's machine."""

from __future__ import annotations

from marked_secret import OWN_PLACES, spread_mark
from virtual_machine import shell


def test_only_the_role_s_own_tasks_find_its_secret():
    with spread_mark(shell, "shop", "database-4711", "node1") as marked:
        assert marked.search_as_tasks("shop", "www-data") == {"shop": OWN_PLACES, "www-data": set()}
