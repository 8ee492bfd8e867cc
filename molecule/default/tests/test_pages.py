# SPDX-License-Identifier: GPL-3.0-or-later
"""The three interfaces and the status as a person sees them, in a headless browser."""

from __future__ import annotations

import json
import re
import subprocess

import pytest
from conftest import CLUSTER

pytestmark = [pytest.mark.beyond_core, pytest.mark.system]  # Chromium

# Nothing of the browser's own may go out, and the names in the pages are those of the machines.
QUIET = [
    "--headless",
    "--no-sandbox",
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--ignore-certificate-errors",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
]


@pytest.fixture
def page(tmp_path):
    """Open a page by a machine's name and return its document after its scripts have run."""
    rules = ",".join(f"MAP {name} {address}" for name, address in CLUSTER.addresses.items())

    def open_page(url: str) -> str:
        password = (CLUSTER.state / "secrets/operator").read_text().strip()
        return subprocess.run(
            [
                "chromium",
                *QUIET,
                f"--user-data-dir={tmp_path}",
                f"--host-resolver-rules={rules}",
                "--virtual-time-budget=8000",
                "--dump-dom",
                url.replace("https://", f"https://operator:{password}@"),
            ],
            check=True,
            capture_output=True,
            text=True,
            timeout=120,
        ).stdout

    return open_page


def test_the_masters_page_shows_agents_and_the_job(page):
    document = page(f"https://{CLUSTER.addresses['mesos-master']}:5050/")
    for agent in ("mesos-slave1", "mesos-slave2"):
        assert CLUSTER.addresses[agent] in document
    assert "www-data/prod/hello" in document
    assert "RUNNING" in document


def test_the_schedulers_pages_lead_to_the_task(page):
    assert "www-data" in page("https://aurora-scheduler:8443/scheduler")
    document = page("https://aurora-scheduler:8443/scheduler/www-data/prod/hello")
    assert "RUNNING" in document
    assert ":1338/task/www-data-prod-hello-0-" in document


def test_the_observers_page_shows_the_task_of_its_agent(page):
    # By its whole id: the other agent may have run an earlier task of the same instance, which its page still lists.
    [job] = json.loads(
        CLUSTER.machine("devtools1").check_output("aurora job status --write-json example/www-data/prod/hello")
    )
    [task] = [task["assignedTask"] for task in job["active"]]
    shown = {
        CLUSTER.addresses[agent]
        for agent in ("mesos-slave1", "mesos-slave2")
        if task["taskId"] in page(f"https://{agent}:1338/")
    }
    assert shown == {task["slaveHost"]}


def test_the_status_is_told_in_the_terminal_and_on_one_page(page, tmp_path):
    file = tmp_path / "status.html"
    run = CLUSTER.play("playbooks/status.yml", "-e", f"status_page={file}")
    assert run.status == 0, run.said
    assert re.search(r"^example-\S+ is healthy$", run.said, re.MULTILINE), run.said
    rows = re.findall(r"^(\S+)  +([\d.]+)  +(\S+)  +\S.*$", run.said, re.MULTILINE)
    assert sorted(rows) == sorted((name, address, "running") for name, address in CLUSTER.addresses.items()), run.said
    interfaces = {
        f"https://{CLUSTER.addresses[name]}:{path}"
        for name, path in (
            ("mesos-master", "5050/"),
            ("aurora-scheduler", "8443/scheduler"),
            ("mesos-slave1", "1338/"),
            ("mesos-slave2", "1338/"),
        )
    } | {f"http://{CLUSTER.addresses['devtools1']}:8190/routes"}
    address = f"http://{CLUSTER.addresses['devtools1']}/"
    assert set(re.findall(r"https?://\S+", run.said)) == {*interfaces, address}
    responses = r"(no responses  +-|0% of \d+  +up to \d+ ms)"
    assert re.search(rf"^\*  +{address}  +www-data/prod/hello_web  +{responses}  +2: ", run.said, re.MULTILINE), (
        run.said
    )
    installed = CLUSTER.machine("mesos-master").package("mesos").version
    assert re.search(rf"^mesos_master  +{re.escape(installed)}  +mesos-master  +-$", run.said, re.MULTILINE), run.said
    assert re.search(r"^Tasks  +3 running$", run.said, re.MULTILINE), run.said

    document = page(file.as_uri())
    assert "is healthy" in document
    assert {cell for row in rows for cell in row} <= {*re.findall(r"<td>(.*?)</td>", document)}
    # It needs no other file, and leads nowhere but to the interfaces.
    assert {*re.findall(r"(?:src|href|url)\s*[=(]\s*[\"']?([^\"')\s>]+)", document)} == interfaces
