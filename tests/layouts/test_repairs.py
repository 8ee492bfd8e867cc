# SPDX-License-Identifier: GPL-3.0-or-later
"""site and a role put back what is missing on a machine, if it is the collection's."""

from __future__ import annotations

import json

import pytest
from layouts.cluster import Cluster
from layouts.inventories import Layout
from layouts.runs import Run

SCHEDULER, CLIENT = "/usr/sbin/aurora-scheduler", "/usr/bin/aurora"


@pytest.mark.operation
def test_missing_programs_and_names_come_back(empty_network, request):
    cluster = Cluster(Layout("one machine", security="tls"))
    request.addfinalizer(cluster.remove)
    own = cluster.home / "own.yml"
    role = {"role": "aurora.cluster.devtools", "devtools_health_timeout": 2}
    own.write_text(json.dumps([{"hosts": "one", "gather_facts": False, "roles": [role]}]))

    def play(name="", status=0):
        done = (
            cluster.play(name, Run()) if name else cluster.machines.play(cluster.inventory, own, **cluster.environment)
        )
        assert done.returncode == status, done.stdout[-3000:] + done.stderr
        return " ".join((done.stdout + done.stderr).split())

    def remove(package, path):
        cluster.run_command("one", f"echo {path} >/var/lib/dpkg/info/{package}.list && rm {path}")

    play("site")
    remove("aurora-scheduler", SCHEDULER)
    cluster.run_command("one", "echo 127.0.0.1 localhost >/etc/hosts && rm /root/.netrc")
    said = play("site")
    assert "devtools one install changed: .netrc" in said
    assert f"aurora_scheduler one install missing: {SCHEDULER}" in said
    assert "hosts one repair" in said
    cluster.run_command("one", f"test -x {SCHEDULER} && grep one /etc/hosts && grep operator /root/.netrc")

    remove("aurora-tools", CLIENT)
    assert f"missing: {CLIENT}" in play()
    cluster.run_command("one", f"rm {CLIENT} /var/lib/aurora-cluster-installed/packages/aurora-tools")
    assert "apt-get reinstall aurora-tools" in play(status=2)
    cluster.run_command("one", f"test ! -e {CLIENT}")
