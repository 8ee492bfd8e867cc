# SPDX-License-Identifier: GPL-3.0-or-later
"""An agent becomes dedicated, and one is removed. The inventory then no longer fits the cluster, so this file sorts last."""

from __future__ import annotations

import json
import time

from conftest import CLUSTER, WITH_POLICY, all_running, play, run_job, tasks

LISTENER = """
from http.server import BaseHTTPRequestHandler, HTTPServer

class Listener(BaseHTTPRequestHandler):
    def do_POST(self):
        print(self.rfile.read(int(self.headers["Content-Length"])).decode(), flush=True)
        self.send_response(200)
        self.end_headers()

HTTPServer(("", 8900), Listener).serve_forever()
"""
WAITING = """
jobs = [Service(
    cluster='example', role='www-data', environment='prod', %s,
    task=Task(processes=[Process(name='wait', cmdline='exec sleep 100000')], resources=Resources(cpu=0.1, ram=16*MB, disk=16*MB)))]
"""


def test_a_dedicated_agent_a_tier_and_a_webhook_work(security):
    one = CLUSTER.machine("one")
    one.check_output(
        "printf %%s %s >/run/listener.py && "
        "systemd-run --unit=listener --property=StandardOutput=append:/run/events python3 /run/listener.py",
        LISTENER,
    )
    attributes = "{{ {'dedicated': 'www-data/db'} if inventory_hostname == 'three' else {} }}"
    play("site", mesos_slave_attributes=attributes, **security)
    # One instance for each agent, so only the attribute keeps the third one waiting.
    everywhere = WAITING % "name='everywhere', instances=3, constraints={'host': 'limit:1'}"
    dedicated = WAITING % "name='db', tier='batch', constraints={'dedicated': 'www-data/db'}"
    with run_job("everywhere", everywhere, 2), run_job("db", dedicated, 1) as running:
        others = tasks("example/www-data/prod/everywhere")[0].values()
    [(task_id, task)] = running.items()
    assert (task["slaveHost"], task["task"]["tier"]) == ("three", "batch")
    assert {other["slaveHost"]: other["task"]["tier"] for other in others} == dict.fromkeys(
        ("one", "two"), "preemptible"
    )

    deadline = time.monotonic() + 300
    while task_id not in (events := one.check_output("cat /run/events")):
        assert time.monotonic() < deadline, events
        time.sleep(1)
    assert {json.loads(line)["task"]["status"] for line in events.splitlines() if task_id in line} == {"RUNNING"}


def test_the_removal_of_an_agent_waits_for_an_sla_policy(security):
    """The last test, because the agent does not come back."""
    with run_job("shop", WITH_POLICY % 3600, 2) as running:
        agent = max(task["slaveHost"] for task in running.values())
        said = play("remove", machines=agent, mesos_slave_drain_timeout=60, **security)
    named = f"www-data/prod/shop (1 of its instances must have run for 3600 s) on {agent}"
    assert f"After that, the drain continues with a warning: {named}" in said
    assert f"so it goes on against them: {named}" in said
    assert CLUSTER.machine(agent).run("systemctl is-active mesos-agent").stdout.strip() == "inactive"
    assert agent not in {task["slaveHost"] for task in all_running().values()}
