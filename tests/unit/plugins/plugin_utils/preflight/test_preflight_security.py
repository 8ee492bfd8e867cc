# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory import roles
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.unresolved import Unresolved
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight import security as preflight
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight import variables
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.problems import Problems
from clusters import cluster


def test_a_level_without_a_value_is_not_compared():
    hosts, groups = cluster()
    for host in hosts:
        hosts[host]["aurora_cluster_security"] = Unresolved("'sec_level' is undefined")
    problems = Problems(hosts)
    preflight.check_security(hosts, groups, problems)
    assert problems.lines() == []


@pytest.mark.parametrize(("variable", "told"), [({}, 0), ({"mesos_master_acls": {"permissive": True}}, 1)])
def test_acls_may_be_a_flag_like_any_other_but_not_set_twice(variable, told):
    hosts, groups = cluster()
    hosts["mesos-master1"].update(variable, mesos_master_options={"acls": '{"permissive": true}'})
    problems = Problems(hosts)
    preflight.check_acls(hosts, groups, problems)
    variables.check_flags(hosts, groups, roles.load_roles(), problems)
    assert len(problems.lines()) == told
