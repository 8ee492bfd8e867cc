# SPDX-License-Identifier: GPL-3.0-or-later
"""What `--diff` shows of a secured daemon's settings: what would change, and no secret."""

from __future__ import annotations

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._look import masked

BEFORE = b"""# Security: authentication
MESOS_CREDENTIAL="/etc/aurora-cluster/mesos-agent-credential.json"
MESOS_GC_DELAY="1days"
MESOS_ZK="zk://aurora:hush1@zk1:2181/mesos"
SHOP_TOKEN=hush2
"""


def test_each_line_that_would_change_is_shown():
    after = BEFORE.replace(b"1days", b"2days").replace(b"hush2", b"hush3")
    old, new = masked.lines("environment", BEFORE, after)
    assert set(old.splitlines()) - set(new.splitlines()) == {"MESOS_GC_DELAY=1days", "SHOP_TOKEN=(secret)"}
    assert set(new.splitlines()) - set(old.splitlines()) == {
        "MESOS_GC_DELAY=2days",
        "SHOP_TOKEN=(secret) (changed)",
    }
    assert "MESOS_CREDENTIAL=/etc/aurora-cluster/mesos-agent-credential.json\n" in old
    assert "MESOS_ZK=zk://(secret)@zk1:2181/mesos\n" in old
    assert "hush" not in old + new


@pytest.mark.parametrize(
    ("line", "shown"),
    [
        (r"""FLAGS="-port=1 '-x={\"password\": \"hush hush\"}' -n=2" """, "FLAGS=-port=1 -x=(secret) -n=2"),
        (
            'FLAGS="-zk_digest_credentials=mesos:hush -shiro=/etc/x"',
            "FLAGS=-zk_digest_credentials=(secret) -shiro=/etc/x",
        ),
        ('FLAGS="-password hush -a"', "FLAGS=-password (secret) -a"),
        (
            'JAVA="-Xmx1g -Dzookeeper.ssl.keyStore.password=hush"',
            "JAVA=-Xmx1g -Dzookeeper.ssl.keyStore.password=(secret)",
        ),
        ('API_KEY="/hush+hush"', "API_KEY=(secret)"),
        ("A=\"{'secret': 'hush'}\"", "A=(secret)"),
    ],
)
def test_no_secret_is_shown(line, shown):
    assert masked.lines("environment", b"", line.encode()) == ("", f"{shown}\n")


def test_properties_of_zookeeper():
    new = masked.lines("properties", b"", b"tickTime=2000\nssl.keyStore.password=hush\n")[1]
    assert new == "ssl.keyStore.password=(secret)\ntickTime=2000\n"


def test_what_cannot_be_read_or_says_the_same_is_not_shown():
    assert masked.lines("environment", b"A=1\0", b"A=2") is None
    assert masked.lines("environment", b"# one\nA=1", b"# two\nA=1") is None
