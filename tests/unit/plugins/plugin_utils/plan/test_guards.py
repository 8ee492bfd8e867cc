# SPDX-License-Identifier: GPL-3.0-or-later
"""A run that brings the remedy for a guard that does not compile must not be refused for the present state."""

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan import guards
from members import member

RELEASE = {"name": "prog", "version": "1.*"}


@pytest.mark.parametrize(
    ("wanted", "awaits"),
    [
        ([RELEASE], False),
        ([{**RELEASE, "version": "2.*"}], True),
        ([RELEASE, {"name": "default-jre-headless"}], True),
        ([RELEASE, {"name": "nginx"}, {"name": "mesos-java", "version": "1"}], False),
        ([{"name": "libjaxb-api-java"}], False),
    ],
)
def test_only_a_new_release_or_java_postpones_the_check(wanted, awaits):
    assert guards.awaits_programs(member("aurora_scheduler", wanted={"programs": wanted})) == awaits
