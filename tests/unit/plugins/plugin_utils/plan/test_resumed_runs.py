# SPDX-License-Identifier: GPL-3.0-or-later
"""While site refuses, the run that finishes a rotate or a restore must not refer to another playbook."""

from __future__ import annotations

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan import recovery, states
from members import GROUP
from test_losses import MASTER, damaged, holder, new


def resume(operation, members, **request):
    looks, groups = {MASTER: dict(zip(GROUP, members, strict=False))}, {MASTER: GROUP}
    rows = states.plan(looks, groups, operation, resumes=True)
    orders = recovery.plan_recovery(rows, looks, groups, operation, recovery.Request(resumes=True, **request))
    return orders, " ".join(orders.refusals + [row.reason for row in rows if row.state == "refused"])


def test_a_rotation_deploys_a_minority_but_lets_no_empty_majority_outvote_a_survivor():
    assert resume("rotate", [holder(MASTER, "down"), holder(MASTER, "down"), new(MASTER)])[1] == ""
    assert "restore_from=a" in resume("rotate", [holder(MASTER, "down"), new(MASTER), new(MASTER)])[1]


@pytest.mark.parametrize("operation", ["rotate", "restore"])
def test_a_whole_ensemble_may_be_new(operation):
    assert resume(operation, [new(MASTER)] * 3)[1] == ""


def test_a_restore_lets_a_damaged_member_join_again():
    orders, refused = resume("restore", [holder(MASTER, "leader"), holder(MASTER), damaged(MASTER)], survivor="a")
    assert (orders.set_aside, orders.only_finishes, refused) == ({MASTER: ["c"]}, False, "")


@pytest.mark.parametrize("new_secrets", [False, True])
def test_serving_members_stop_only_for_other_secrets(new_secrets):
    members = [holder(MASTER, "leader"), holder(MASTER), holder(MASTER)]
    orders, refused = resume("restore", members, survivor="a", new_secrets=new_secrets)
    assert (orders.only_finishes, refused) == (not new_secrets, "")
