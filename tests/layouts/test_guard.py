# SPDX-License-Identifier: GPL-3.0-or-later
"""An upstream scheduler whose guard does not compile, or is not loaded. A script stands for Java. The tests build on each other."""

from __future__ import annotations

import re
import shlex

import pytest
import yaml
from layouts.inventories import Layout
from layouts.runs import Run
from layouts.sample_project import JAVA

LAYOUT = Layout("one machine", security="tls")
pytestmark = [
    pytest.mark.beyond_core,
    pytest.mark.xdist_group("guard"),
    pytest.mark.parametrize("cluster", [LAYOUT], indirect=True, ids=str),
]
VARIABLES = {
    "zookeeper_install_method": "none",
    "aurora_scheduler_install_method": "none",
    "aurora_scheduler_program": "/opt/aurora/bin/aurora-scheduler",
    "aurora_scheduler_java_home": "/opt/java",
}
JAR, NOTES = "/opt/aurora/lib/aurora.jar", "/run/layouts/cluster"
STATE = "cat /run/layouts/units/aurora-scheduler.service /etc/default/*-cluster /etc/aurora-cluster/credentials.json"


def play(cluster, playbook, *options, fails=False):
    done = cluster.play(playbook, Run(), *options)
    assert bool(done.returncode) == fails, done.stdout[-5000:] + done.stderr
    return " ".join((done.stdout + done.stderr).split())


def test_a_secured_scheduler_requires_the_guard_and_a_client_certificate(cluster):
    cluster.run_command(
        "one",
        f"mkdir -p /opt/aurora/bin /opt/aurora/lib /opt/java/bin /var/lib/aurora/scheduler/db; echo upstream >{JAR}; cd /opt; "
        f"printf %s {shlex.quote(JAVA)} >java/bin/java; printf '#!/bin/sh\\njava\\n' >aurora/bin/aurora-scheduler; chmod 755 */bin/*",
    )
    inventory = yaml.safe_load(cluster.inventory.read_text())
    inventory["aurora_cluster"]["vars"] |= VARIABLES
    cluster.inventory.write_text(yaml.safe_dump(inventory))
    play(cluster, "site")
    settings = cluster.run_command("one", "cat /etc/default/aurora-scheduler-cluster").replace('"', "").lower()
    assert {"aurora_guard=required", "libprocess_ssl_require_client_cert=true"} <= set(settings.split())
    assert cluster.run_command("one", "ls /usr/local/lib/aurora-cluster-java/guard").endswith(".jar\n")
    assert not re.search(r"changed=[1-9]", play(cluster, "site"))
    play(cluster, "plan", "-e", "plan_detailed_exitcode=true")


@pytest.mark.parametrize(
    "command", ["restart", "site -e aurora_scheduler_open_reading=true", "update_machines", "rotate"]
)
def test_no_run_stops_a_scheduler_whose_guard_does_not_compile(cluster, command):
    cluster.run_command("one", f"echo fork >{JAR}")
    before = cluster.run_command("one", STATE)
    said = play(cluster, *command.split(), fails=True)
    assert "one: the guard does not compile" in said
    assert "cannot find symbol Remove the cause, or set aurora_scheduler_allow_unguarded: true" in said
    assert not re.search(r"changed=[1-9]", said)
    assert cluster.run_command("one", STATE) == before


def test_a_restart_fails_if_the_state_of_the_log_cannot_be_read(cluster):
    cluster.run_command("one", f"echo upstream >{JAR}; touch {NOTES}/mute-library=one")
    options = "restart_components=aurora_scheduler aurora_scheduler_health_timeout=2"
    assert "cannot read log/recovered at one:8083" in play(cluster, "restart", "-e", options, fails=True)


def test_a_scheduler_that_runs_without_the_guard_fails_status_and_site(cluster):
    cluster.run_command("one", f"mv {NOTES}/mute-library=one {NOTES}/unguarded=one")
    assert "one: aurora-scheduler runs without the guard" in play(cluster, "status", fails=True)
    assert "one: the Aurora scheduler runs without the guard" in play(cluster, "site", fails=True)


def test_one_variable_accepts_a_fork(cluster):
    cluster.run_command("one", f"echo fork >{JAR}")
    accepted = "-e", "aurora_scheduler_allow_unguarded=true"
    assert "one: the guard does not compile" in play(cluster, "site", *accepted)
    assert "is healthy" in play(cluster, "status", *accepted)
