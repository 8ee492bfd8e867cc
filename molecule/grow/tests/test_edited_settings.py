# SPDX-License-Identifier: GPL-3.0-or-later
"""Settings on a machine that a person edited: the same in other words is the same, and data that was moved is not left behind."""

from __future__ import annotations

import pytest
from conftest import CLUSTER

MASTER = "/etc/default/mesos-master-cluster"
# Ways to write the same, a file each.
RETYPE = r"""
import re
def edit(path, pattern, by, first=""):
    with open(path, encoding="utf-8") as stream:
        text = stream.read()
    new = re.sub(pattern, by, first + text, flags=re.MULTILINE)
    assert new != text
    with open(path, "w", encoding="latin-1", newline="") as stream:
        stream.write(new)
edit("/etc/default/mesos-master-cluster", r'^(\w+)="([^"\\]*)"$', r"\1 = \2 ", "# B\xfcro\n")
edit("/etc/default/mesos-agent-cluster", "$", "\r")
edit("/etc/default/thermos-cluster", r'''="([^"']*)"$''', r"='\1'")
edit("/etc/default/aurora-scheduler-cluster", " (?=-)", " \\\\\n    ")
edit("/etc/aurora/clusters.json", "^ +", "\t")
edit("/etc/zookeeper/cluster/zoo.cfg", r"^(\w+)=", r" \1 : ", "! B\xfcro\n")
"""


@pytest.fixture
def one():
    """The machine with a member of each, whose settings come back."""
    machine = CLUSTER.machine("one")
    machine.check_output("tar --create --file=/root/settings.tar /etc/default /etc/zookeeper/cluster /etc/aurora 2>&1")
    yield machine
    machine.check_output("tar --extract --file=/root/settings.tar --directory=/ && rm /root/settings.tar")


def test_settings_that_were_typed_anew_are_the_same(one):
    one.check_output("python3 -c %s", RETYPE)
    plan = CLUSTER.play("playbooks/plan.yml", variables={"plan_detailed_exitcode": True})
    assert plan.status == 0, plan.said
    site = CLUSTER.play("playbooks/site.yml")
    assert (site.status, site.changes) == (0, {}), site.said


@pytest.mark.parametrize(
    ("line", "said"),
    [
        ("MESOS_WORK_DIR=/srv/moved", "the registry directory from /srv/moved to /var/lib/mesos/master"),
        ("export MESOS_WORK_DIR=/srv/moved", f"{MASTER} does not specify the data directory"),
    ],
)
def test_a_master_does_not_begin_without_the_registry_that_was_moved(one, line, said):
    one.check_output(
        f"mkdir -p /srv/moved/replicated_log && touch /srv/moved/replicated_log/CURRENT && sed -i 's|^MESOS_WORK_DIR=.*|{line}|' {MASTER}"
    )
    run = CLUSTER.play("playbooks/site.yml")
    one.check_output("rm -r /srv/moved")
    assert run.status != 0
    assert run.changes == {}
    assert said in run.words, run.said
