# SPDX-License-Identifier: GPL-3.0-or-later
"""Nothing of one declared role reaches another, with the upstream scheduler."""

from __future__ import annotations

import ssl
from pathlib import Path

import pytest
from conftest import CLUSTER, leader, play, wait_for_all_schedulers
from marked_secret import Apart, Places, spread_mark
from team_week import LOGIN, PASSWORD, ROLE

MEMBER, MARK = ("ann", "password-of-ann"), "database-4711"


@pytest.fixture(scope="module")
def marked(secured):
    shop = {"uid": 2001, "logins": [MEMBER[0]], "secrets": {"database": MARK}}
    wanted = {
        **secured,
        "aurora_cluster_logins": {**secured["aurora_cluster_logins"], MEMBER[0]: MEMBER[1]},
        "aurora_cluster_job_roles": {**secured["aurora_cluster_job_roles"], "shop": shop},
    }
    play("site" if Path(secured["aurora_cluster_secrets_directory"]).exists() else "secure", **wanted)
    wait_for_all_schedulers()
    with spread_mark(CLUSTER.machine("one").check_output, "shop", MARK, "one") as spread:
        yield spread


@pytest.fixture
def places(marked, secured):
    trust = ssl.create_default_context(cafile=Path(secured["aurora_cluster_secrets_directory"], "ca.crt"))
    return Places(CLUSTER.addresses[leader()], CLUSTER.addresses["one"], trust)


class TestApart(Apart):
    other_roles = (ROLE, "www-data")  # the second is not declared
    member, stranger = MEMBER, (LOGIN, PASSWORD)
