# SPDX-License-Identifier: GPL-3.0-or-later
"""A secured cluster does what an open one does."""

from __future__ import annotations

import json

from conftest import CLUSTER, JOB, ONE, OPERATOR, SCHEDULERS, ask, task

SERVICE = """
announced = Task(
  processes=[Process(name='a', cmdline='echo {{thermos.ports[http]}}; exec sleep 600')],
  resources=Resources(cpu=0.1, ram=16 * MB, disk=16 * MB),
)
jobs = [Service(cluster='example', role='www-data', environment='prod', name='announced', task=announced, announce=Announcer())]
"""
# Waits for the instance, which is announced while Aurora tells that it runs.
FIND = """
import time
from kazoo.client import KazooClient
zk = KazooClient(hosts="node1:2181")
zk.start()
path, deadline = "/aurora/www-data/prod/announced", time.monotonic() + 30
while not (zk.exists(path) and zk.get_children(path)) and time.monotonic() < deadline:
    time.sleep(0.2)
print(zk.get(path + "/" + zk.get_children(path)[0])[0].decode())
zk.stop()
"""


def test_a_second_run_changes_nothing_and_nothing_is_open(tmp_path):
    """With a fact cache that an earlier command has filled, and with two playbooks in one command."""
    cache = {"ANSIBLE_CACHE_PLUGIN": "jsonfile", "ANSIBLE_CACHE_PLUGIN_CONNECTION": str(tmp_path)}
    for playbooks in (["aurora.cluster.status"], ["aurora.cluster.site", "aurora.cluster.audit"]):
        run = CLUSTER.play(*playbooks, **cache)
        assert (run.status, run.changes) == (0, {}), run.said
        assert sum("aurora_cluster_zookeeper" in path.read_text() for path in tmp_path.iterdir()) == 3


def test_a_task_reaches_its_sandbox_by_its_full_path():
    """Beside it may be the directory of a master, which is closed."""
    running = task()
    machine = CLUSTER.machine(running["slaveHost"])
    sandbox = machine.check_output("find /var/lib/mesos/agent/slaves -path '*%s*/runs/latest'", running["taskId"])
    said = machine.check_output("runuser --user=www-data -- ls %s/", sandbox)
    assert said, sandbox


def test_an_announced_service_is_found():
    """Its executor logs in to ZooKeeper, where /aurora is closed to others."""
    machine, job = CLUSTER.machine(ONE), "example/www-data/prod/announced"
    machine.check_output("echo %s > /root/announced.aurora", SERVICE)
    machine.check_output(f"aurora job create --wait-until RUNNING {job} /root/announced.aurora")
    try:
        found = json.loads(machine.check_output("/usr/bin/python3 -c %s", FIND))
    finally:
        machine.check_output(f"aurora job killall {job}")
    assert (found["shard"], found["serviceEndpoint"]) == (0, found["additionalEndpoints"]["http"])


def test_links_on_auroras_pages_lead_to_what_a_task_prints():
    """They know no https, and the observer sends a browser there before it asks for the login."""
    running = task()
    host, path = running["slaveHost"], f"/task/{running['taskId']}"
    pages = [ask(name, 8443, f"/scheduler/{JOB.partition('/')[2]}", OPERATOR)[1] for name in SCHEDULERS]  # one leads
    assert any(f"http://{host}:1338{path}" in page for page in pages)
    sent = CLUSTER.machine(ONE).check_output(f"curl -sS -o /dev/null -w '%{{redirect_url}}' http://{host}:1338{path}")
    assert sent == f"https://{host}:1338{path}"
    assert (ask(host, 1338, path)[0], ask(host, 1338, path, login=OPERATOR)[0]) == (401, 200)
    log = f"/filedata/{running['taskId']}/.logs/hello/0/stdout?offset=0"
    assert json.loads(ask(host, 1338, log, login=OPERATOR)[1])["data"]
