# SPDX-License-Identifier: GPL-3.0-or-later
"""The status of a cluster that is not whole, and what is collected of it."""

from __future__ import annotations

import re
import tarfile

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.mesos import DEFAULT, DISTRIBUTIONS
from conftest import NAMES, THREE, leader

SETTINGS = "/etc/default/aurora-scheduler-cluster"


@pytest.mark.operation
def test_a_member_that_is_missing_is_named_and_the_archive_tells_of_it_without_secrets(tmp_path):
    leading = leader("aurora-scheduler")
    lost, other = (name for name in NAMES if name != leading)
    THREE.machine(lost).check_output("systemctl stop aurora-scheduler")
    THREE.machine(other).check_output(
        f"cp -p {SETTINGS} /root/settings && echo 'HOOK_PASSWORD=\"xyzzy plugh\"' >>{SETTINGS}"
    )
    try:
        status = THREE.play("playbooks/status.yml")
        collected = THREE.play("playbooks/collect.yml", "-e", f"collect_directory={tmp_path}")
    finally:
        THREE.machine(other).check_output(f"mv /root/settings {SETTINGS}")
        THREE.machine(lost).check_output("systemctl start aurora-scheduler")
    assert status.status != 0
    assert f"{lost}: aurora-scheduler is stopped" in status.words
    assert re.search(rf"^aurora_scheduler  +\S+  +{leading}  +{other}$", status.said, re.MULTILINE), status.said
    # To be restarted where tests before this one left other settings.
    planned = rf"aurora_scheduler +{lost} +(re)?start +aurora-scheduler.service is down"
    assert re.search(planned, status.said), status.said

    assert (collected.status, set(collected.changed.values()) - {0}) == (0, {1}), collected.said
    [archive] = tmp_path.glob("[!.]*")  # beside it is the rule that keeps it out of git
    with tarfile.open(archive) as tar:
        files = {name.partition("/")[2]: tar.extractfile(name).read().decode() for name in tar.getnames()}
    assert [name for name, text in files.items() if "xyzzy" in text] == []
    assert "HOOK_PASSWORD= (not shown)" in files[f"{other}/settings{SETTINGS}"]
    assert f"{lost}: aurora-scheduler is stopped" in files["status.txt"]
    assert re.search(planned, files["plan.txt"])
    assert {"/", "/mesos", "/aurora/scheduler"} <= {*files["zookeeper.txt"].splitlines()}
    for name in NAMES:
        assert "mesos-agent.service" in files[f"{name}/units.txt"]
        assert f"mesos {DISTRIBUTIONS[DEFAULT].version}" in files[f"{name}/versions.txt"].replace("\t", " ")
    assert re.search(r"systemd.*Stopped", files[f"{lost}/journal/aurora-scheduler.service.log"])


def test_what_an_open_cluster_lets_everybody_do_is_told():
    run = THREE.play("playbooks/audit.yml")
    assert (run.status != 0, run.changes) == (True, {}), run.said
    for said in (
        "mesos_master on port 5050 accepts commands without authentication",
        "mesos_slave on port 5051 accepts commands without authentication",
        "aurora_scheduler on port 8081 accepts commands without authentication",
    ):
        assert said in run.words
    assert "of the znodes in ZooKeeper, including /mesos" in run.words
