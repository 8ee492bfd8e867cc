# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbooks for daily work on the machines of prepare.yml.

Only test_traffic.py runs later, because these tests leave the monitoring and reboot a machine.
"""

from __future__ import annotations

import json
import time

import pytest
from conftest import CLUSTER, ONE, OPERATOR, THREE, TWO, agents, ask, await_agents, task

pytestmark = pytest.mark.beyond_core

JOBS = """
wait = Task(processes=[Process(name='a', cmdline='exec sleep 600')], resources=Resources(cpu=0.1, ram=16 * MB, disk=16 * MB))
jobs = [Service(cluster='example', role='www-data', environment='prod', name='deployed', task=wait)]
"""
CONTROL = "Package: update-test\\nVersion: %s\\nArchitecture: all\\nMaintainer: a test\\nDescription: nothing\\n"
# Installs version 1 of a package, and offers version 2 in an archive on the machine itself.
OFFER = f"""
set -e
mkdir -p /srv/updates/new/DEBIAN && cd /srv/updates
printf '{CONTROL}' 1 >new/DEBIAN/control && dpkg-deb --build new new.deb && dpkg --install new.deb
printf '{CONTROL}' 2 >new/DEBIAN/control && dpkg-deb --build new new.deb
printf '{CONTROL}Filename: ./new.deb\\nSize: %s\\nSHA256: %s\\n' 2 "$(stat -c %s new.deb)" "$(sha256sum new.deb | cut -d ' ' -f 1)" >Packages
echo 'deb [trusted=yes] file:/srv/updates ./' >/etc/apt/sources.list.d/updates.list
touch /run/reboot-required
"""


def play(name: str, **variables) -> None:
    run = CLUSTER.play(f"aurora.cluster.{name}", variables=variables, timeout=900)
    assert run.status == 0, run.said


def test_the_machines_are_awkward():
    said = CLUSTER.machine(ONE).check_output("""runuser -u admin -- sudo sh -c 'umask; echo "$PATH"'""")
    assert said.split() == ["0077", "/usr/bin:/bin"]
    assert "Deactivated successfully" in CLUSTER.machine(ONE).check_output("journalctl --unit=apt-locks"), (
        "apt has met the locks"
    )


def test_monitoring_watches_every_machine_and_uses_the_users_node_exporter():
    play("monitoring")
    deadline = time.monotonic() + 120
    while True:
        targets = json.loads(ask(ONE, 9090, "/api/v1/targets", login=OPERATOR)[1])["data"]["activeTargets"]
        if {target["health"] for target in targets} == {"up"}:
            break
        assert time.monotonic() < deadline, [(target["labels"], target["lastError"]) for target in targets]
        time.sleep(1)
    labels = [target["labels"] for target in targets]
    assert {label["machine"] for label in labels if label["component"] == "machine"} == {ONE, TWO, THREE}
    assert not CLUSTER.machine(TWO).package("prometheus-node-exporter").is_installed
    CLUSTER.machine(ONE).check_output("systemctl is-active cluster-alertmanager")
    assert "http://127.0.0.1:2526/hook" in CLUSTER.machine(ONE).check_output(
        "cat /etc/cluster-monitoring/alertmanager.yml"
    )


def test_jobs_are_deployed(tmp_path):
    (tmp_path / "deployed.aurora").write_text(JOBS)
    play("jobs", jobs_from=str(tmp_path))
    task("example/www-data/prod/deployed")


def test_a_failed_job_shows_its_standard_error(tmp_path):
    failing = JOBS.replace("exec sleep 600", "echo $((6 * 7)) reasons >&2; exit 3").replace("Service(", "Job(")
    (tmp_path / "failing.aurora").write_text(failing.replace("'deployed'", "'failing'"))
    run = CLUSTER.play("aurora.cluster.jobs", variables={"jobs_from": str(tmp_path)})
    assert (run.status, "Standard error of a: 42 reasons" in run.words) == (2, True), run.said


def test_an_agent_is_updated_and_rebooted():
    machine, known = CLUSTER.machine(TWO), agents()
    boot = machine.check_output("cat /proc/sys/kernel/random/boot_id")
    assert machine.run(OFFER).rc == 0
    play("update_machines", update_machines_only=TWO, update_machines_outage=True)
    assert machine.package("update-test").version == "2"
    assert machine.check_output("cat /proc/sys/kernel/random/boot_id") != boot
    machine.check_output("systemctl is-active node_exporter")
    await_agents(known)
    task()
