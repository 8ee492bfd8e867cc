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
# Takes the place of cloud-init, prints the date at each login, and makes a shutdown take 15 s.
AWKWARD = r"""
mkdir -p /etc/cloud && echo 'manage_etc_hosts: true' >/etc/cloud/cloud.cfg
printf '127.0.0.1 localhost\n127.0.1.1 three\n' >/etc/hosts.at-boot
printf '[Unit]\nDefaultDependencies=no\nBefore=sysinit.target\n[Service]\nType=oneshot\nExecStart=/bin/cp /etc/hosts.at-boot /etc/hosts\n' \
  >/etc/systemd/system/hosts-at-boot.service
systemctl add-wants sysinit.target hosts-at-boot.service
systemd-run --property=After=ssh.service --property=After=systemd-user-sessions.service --property='ExecStop=/bin/sleep 15' --remain-after-exit true
apt-get install --quiet --yes molly-guard
sed -i '1i date +%s.%N' /root/.bashrc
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

    CLUSTER.cut("Determine whether to reboot the machine", PLAYBOOK, variables=only)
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


def test_a_failed_script_is_shown_and_the_operators_drain_stays(two_agents):
    script = "#!/bin/sh\\n[ -e /run/fixed ] || { echo Choose the device first >&2; exit 1; }\\n"
    on("three", f"cd /srv/updates/new/DEBIAN && printf '{script}' >postinst && chmod 755 postinst")
    offer("three", 3)
    only = {"update_machines_only": "three"}
    assert CLUSTER.play("playbooks/drain.yml", variables={"machines": "three"}).status == 0
    try:
        run = CLUSTER.play(PLAYBOOK, variables=only)
        assert run.status != 0, run.said
        assert "Choose the device first" in run.words

        on("three", "touch /run/fixed && systemctl stop thermos")
        run = CLUSTER.play(PLAYBOOK, variables=only)
        assert run.status == 0, run.said
        assert (installed("three"), on("three", "systemctl is-active thermos")) == ("3", "active")
        assert "three" not in agents()
    finally:
        assert CLUSTER.play("playbooks/undrain.yml", variables={"machines": "three"}).status == 0


def test_an_awkward_machine_is_rebooted():
    before, known = boot("three"), agents()
    on("three", AWKWARD)
    try:
        run = CLUSTER.play(PLAYBOOK, variables={"update_machines_only": "three", "update_machines_reboot": "always"})
    finally:
        on(
            "three",
            "sed -i 1d /root/.bashrc; rm -r /etc/cloud /etc/systemd/system/{,sysinit.target.wants/}hosts-at-boot.service; dpkg --purge molly-guard",
        )
    assert run.status == 0, run.said
    assert "rewrites /etc/hosts on three" in run.words
    assert boot("three") != before
    assert agents() == known


def test_the_only_member_is_not_updated_unasked():
    on("one", "touch /run/reboot-required")
    try:
        run = CLUSTER.play(PLAYBOOK, variables={"update_machines_only": "one"})
    finally:
        on("one", "rm /run/reboot-required")
    assert (run.status != 0, run.changes) == (True, {}), run.said
    assert "add -e update_machines_outage=true" in run.words
