# SPDX-License-Identifier: GPL-3.0-or-later
"""A restore ends with what the running system says that it has; two small servers act as ZooKeeper and the scheduler that leads."""

from __future__ import annotations

import http.server
import json
import os
import socketserver
import sys
import threading
from pathlib import Path

import pytest
import yaml
from run_ansible import run_ansible

pytestmark = pytest.mark.ansible

ROOT = Path(__file__).parents[3]
KEYS = [{"role": "www-data", "environment": "prod", "name": name} for name in "abcd"]
JOBS = {"result": {"getJobsResult": {"configs": [{"key": key} for key in KEYS]}}}
RESTORE = {"__aurora_cluster_source": {"manifest": {"made": "noon"}}, "__aurora_cluster_restore": {"running": []}}


class ZooKeeper(socketserver.BaseRequestHandler):
    def handle(self) -> None:
        self.request.recv(4)
        self.request.sendall(b"Zookeeper version: 3.8.0-x, built on now\nMode: standalone\nNode count: 53\n")


class Aurora(http.server.BaseHTTPRequestHandler):
    def answer(self, content: dict) -> None:
        body = json.dumps(content).encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def do_GET(self) -> None:
        self.answer({"framework_registered": 1})

    def do_POST(self) -> None:
        self.rfile.read(int(self.headers["Content-Length"]))
        self.answer(JOBS if self.path == "/apibeta/getJobs" else {})

    def log_message(self, *_args: object) -> None:
        pass


@pytest.fixture
def ports():
    servers = [
        socketserver.ThreadingTCPServer(("127.0.0.1", 0), ZooKeeper),
        http.server.ThreadingHTTPServer(("127.0.0.1", 0), Aurora),
    ]
    for server in servers:
        threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
    yield [server.server_address[1] for server in servers]
    for server in servers:
        server.shutdown()
        server.server_close()


def test_a_restore_ends_with_what_there_is(tmp_path, ports):
    host = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}
    host |= {"zookeeper_client_port": ports[0], "aurora_scheduler_http_port": ports[1]}
    groups = {name: {"hosts": {"127.0.0.1": host}} for name in ("zookeeper", "aurora_scheduler")}
    (tmp_path / "inventory.json").write_text(json.dumps({"aurora_cluster": {"children": groups}}))
    (record := tmp_path / "aurora-cluster-unfinished").touch()
    tasks = {"ansible.builtin.include_tasks": str(ROOT / "playbooks/plays/tasks/restored.yml")}
    play = {"hosts": "aurora_cluster", "gather_facts": False, "vars": RESTORE}
    play["tasks"] = [{**tasks, "vars": {"_run_record": str(record)}}]
    (tmp_path / "play.yml").write_text(json.dumps([play]))
    result = run_ansible(
        ["ansible-playbook", "-i", tmp_path / "inventory.json", tmp_path / "play.yml"],
        cwd=ROOT,
        env={**os.environ, "ANSIBLE_NOCOLOR": "1"},
    )
    said = " ".join(result.stdout.split())
    assert "RESTORED: the backup from noon. The cluster has 53 znodes and 4 jobs (www-data: 4)." in said, said
    assert not record.exists()


@pytest.mark.parametrize(("waiting", "status"), [(["web 0 (PENDING)", "web 1 (PENDING)"], 2), (["web 0 (PENDING)"], 0)])
def test_a_restore_after_which_no_task_runs_is_a_failure(tmp_path, waiting, status):
    """On new machines it ended well, and nobody ran."""
    tasks = yaml.safe_load((ROOT / "playbooks/plays/tasks/restored.yml").read_text())
    given = {"__got_tasks": {"tasks": 2, "waiting": waiting, "strays": [], "waited": 660.2}}
    given |= {"__got_jobs": {}, "__got_there": {"members": {}}, **RESTORE}
    play = {"hosts": "localhost", "gather_facts": False, "vars": given}
    play["tasks"] = [task for task in tasks if task.keys() & {"aurora.cluster.cluster_restore", "ansible.builtin.fail"}]
    (tmp_path / "play.yml").write_text(json.dumps([play]))
    done = run_ansible(["ansible-playbook", tmp_path / "play.yml"], cwd=ROOT)
    assert done.returncode == status, done.stdout
    assert ("after 660 s none of the cluster's 2 tasks is running" in " ".join(done.stdout.split())) is bool(status)
