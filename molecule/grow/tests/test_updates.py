# SPDX-License-Identifier: GPL-3.0-or-later
"""Machines get an update and reboot in turn, also after a run that was cut off, and the job's task is moved before."""

from __future__ import annotations

import pytest
from conftest import CLUSTER, agents, task

pytestmark = pytest.mark.operation

PLAYBOOK = "playbooks/update_machines.yml"
CONTROL = "Package: update-test\\nVersion: {version}\\nArchitecture: all\\nMaintainer: a test\\nDescription: nothing\\n"
# An archive of one package on the machine itself.
OFFER = """
mkdir -p /srv/updates/new/DEBIAN && cd /srv/updates
printf '{control}' >new/DEBIAN/control
dpkg-deb --build new new.deb
printf '{control}Filename: ./new.deb\\nSize: %s\\nSHA256: %s\\n' "$(stat -c %s new.deb)" "$(sha256sum new.deb | cut -d ' ' -f 1)" >Packages
echo 'deb [trusted=yes] file:/srv/updates ./' >/etc/apt/sources.list.d/updates.list
"""


def on(name: str, command: str) -> str:
    done = CLUSTER.machine(name).run(command)
    assert done.rc == 0, done.stderr
    return done.stdout.strip()


def offer(name: str, version: int) -> None:
    on(name, OFFER.format(control=CONTROL.format(version=version)))


def installed(name: str) -> str:
    return on(name, "dpkg-query --show --showformat='${Version}' update-test")


def boot(name: str) -> str:
    return on(name, "cat /proc/sys/kernel/random/boot_id")


@pytest.fixture
def two_agents():
    """Both have version 1, and version 2 waits. One of them has to reboot for another reason."""
    for name in ("two", "three"):
        offer(name, 1)
        on(name, "apt-get update --quiet && apt-get install --quiet --yes update-test")
        offer(name, 2)
    on("two", "touch /run/reboot-required")
    yield
    for name in ("two", "three"):
        on(name, "apt-get purge --quiet --yes update-test && rm -r /srv/updates /etc/apt/sources.list.d/updates.list")


def test_an_interrupted_update_is_completed(two_agents):
    boots, known = {name: boot(name) for name in ("two", "three")}, agents()
    only = {"update_machines_only": "two,three"}
    plan = CLUSTER.play(PLAYBOOK, "--check", variables=only)
    assert (plan.status, plan.changes) == (0, {}), plan.said
    assert "two update, reboot 1 update (update-test); /run/reboot-required exists" in plan.words
    assert "three update 1 update (update-test)" in plan.words

    CLUSTER.cut("Check what needs restarting after the updates", PLAYBOOK, variables=only)
    assert on("two", "cat /var/lib/aurora-cluster/update.json")
    assert installed("three") == "1"

    run = CLUSTER.play(PLAYBOOK, variables=only)
    assert run.status == 0, run.said
    assert "an earlier run was interrupted" in run.words
    assert [installed(name) for name in ("two", "three")] == ["2", "2"]
    assert boot("two") != boots["two"]
    assert boot("three") == boots["three"]
    assert agents() == known  # registered under the same ids, and open to tasks
    assert task()[0] == "RUNNING"


def test_the_only_member_is_not_updated_unasked():
    on("one", "touch /run/reboot-required")
    try:
        run = CLUSTER.play(PLAYBOOK, variables={"update_machines_only": "one"})
    finally:
        on("one", "rm /run/reboot-required")
    assert (run.status != 0, run.changes) == (True, {}), run.said
    assert "add -e update_machines_outage=true" in run.words
