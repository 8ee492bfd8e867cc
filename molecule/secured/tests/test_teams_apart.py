# SPDX-License-Identifier: GPL-3.0-or-later
"""Nothing of one declared role reaches another, with the embedded scheduler."""

from __future__ import annotations

import pytest
from conftest import AGENTS, CLUSTER, ONE, SCHEDULERS, TRUST, ask
from marked_secret import Apart, Places, spread_mark


@pytest.fixture(scope="module")
def marked():
    """The mark is only a part of the secret, because test_traffic.py looks for whole secrets."""
    with spread_mark(CLUSTER.machine(ONE).check_output, "shop", "database-4711", AGENTS[0]) as spread:
        yield spread


@pytest.fixture(scope="module")
def places():
    [leader] = [name for name in SCHEDULERS if ask(name, 8443, "/leaderhealth")[0] == 200]
    return Places(CLUSTER.addresses[leader], CLUSTER.addresses[AGENTS[0]], TRUST)


class TestApart(Apart):
    """As in inventory_additions.yml."""

    other_roles = ("bank",)
    member, stranger = ("ann", 'ann "of" #shop'), ("bob", "bob-of-the-bank")
