# SPDX-License-Identifier: GPL-3.0-or-later
"""After a restore on new machines, the Mesos master waits for no agent that another one has replaced. A small server acts as the master."""

from __future__ import annotations

import http.server
import json
import sys
import threading
from pathlib import Path

import pytest
import yaml
from run_ansible import run_ansible

pytestmark = pytest.mark.ansible

ROOT = Path(__file__).parents[3]
AMOUNTS = {"resources": {}, "used_resources": {}}


class Master(http.server.BaseHTTPRequestHandler):
    """It has read three agents from its registry. One of them is back, under another id."""

    marked: list[dict] = []  # noqa: RUF012

    def answer(self, content: dict) -> None:
        body = json.dumps(content).encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def do_GET(self) -> None:
        agents = [
            {"hostname": "a", "id": "S7", "active": True, **AMOUNTS},
            {"hostname": "b", "id": "S8", "active": False, **AMOUNTS},
        ]
        recovered = [{"hostname": name, "id": f"S{number}"} for number, name in enumerate("abc")]
        metrics = {"master/elected": 1, "registrar/log/recovered": 1, "registrar/state_store_ms": 1}
        self.answer({"slaves": agents, "recovered_slaves": recovered, "frameworks": [], **metrics})

    def do_POST(self) -> None:
        self.marked.append(json.loads(self.rfile.read(int(self.headers["Content-Length"]))))
        self.answer({})

    def log_message(self, *_args: object) -> None:
        pass


@pytest.fixture
def port():
    server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Master)
    threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
    yield server.server_address[1]
    server.shutdown()
    server.server_close()


def test_only_agents_that_are_replaced_are_removed(tmp_path, port):
    """An agent that only needs longer keeps its tasks."""
    host = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable, "mesos_master_port": port}
    (tmp_path / "inventory.json").write_text(json.dumps({"mesos_master": {"hosts": {"127.0.0.1": host}}}))
    tasks = yaml.safe_load((ROOT / "playbooks/plays/tasks/replaced_agents.yml").read_text())
    [restart] = [task for task in tasks[-1]["block"] if "ansible.builtin.include_role" in task]
    assert restart.pop("ansible.builtin.include_role")["tasks_from"] == "restart"
    restart["ansible.builtin.debug"] = {"msg": "it restarts"}
    (tmp_path / "play.yml").write_text(json.dumps([{"hosts": "all", "gather_facts": False, "tasks": tasks}]))
    done = run_ansible(["ansible-playbook", "-i", tmp_path / "inventory.json", tmp_path / "play.yml"], cwd=ROOT)
    assert done.returncode == 0, done.stdout
    assert Master.marked == [{"type": "MARK_AGENT_GONE", "mark_agent_gone": {"agent_id": {"value": "S0"}}}]
    assert "it restarts" in done.stdout
