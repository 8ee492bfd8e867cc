# SPDX-License-Identifier: GPL-3.0-or-later
"""What a daemon's answers say about it, given over real connections."""

from __future__ import annotations

import http.server
import json
import socketserver
import threading
from contextlib import contextmanager

import pytest
from ansible_collections.aurora.cluster.plugins.module_utils._look import ask

METRICS = "/metrics/snapshot"
REGISTERED = {"/vars.json": (200, {"framework_registered": 1})}
SLAVES = "/slaves?slave_id=none"


@contextmanager
def serving(server):
    threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
    try:
        yield server.server_address[1]
    finally:
        server.shutdown()
        server.server_close()


def daemon(answers: dict[str, tuple[int, object]]):
    """A server that has one answer, status and JSON, for each path."""

    class Answers(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            status, body = answers.get(self.path, (404, {}))
            self.send_response(status)
            self.end_headers()
            self.wfile.write(json.dumps(body).encode())

        def log_message(self, *_args):
            pass

    return serving(http.server.ThreadingHTTPServer(("127.0.0.1", 0), Answers))


@pytest.mark.parametrize(
    ("elected", "recovered", "status", "mode", "message"),
    [
        (1, 1, 200, "leader", ""),
        (0, 1, 307, "follower", ""),
        # Both answer like healthy masters to all but this: their registry's log never recovers, and each that leads gives up after a minute.
        (1, 0, 200, "leader", "has not recovered"),
        (0, 0, 307, "follower", "has not recovered"),
        (0, 1, 503, "none", "reports no leader"),
    ],
)
def test_a_master_is_healthy_if_it_knows_the_leader_and_has_its_registry(elected, recovered, status, mode, message):
    metrics = {"master/elected": elected, "registrar/log/recovered": recovered, "registrar/state_store_ms": 3.1}
    with daemon({METRICS: (200, metrics), SLAVES: (status, {"slaves": []})}) as port:
        answer = ask.ask("mesos_master", "127.0.0.1", [port])
    assert (answer["mode"], answer["healthy"]) == (mode, not message)
    assert message in answer["message"]


@pytest.mark.parametrize(
    ("status", "recovered", "mode", "healthy"),
    [(200, 1, "leader", True), (503, 1, "follower", True), (503, 0, "follower", False), (502, 1, "none", False)],
)
def test_a_scheduler_is_healthy_if_it_knows_a_leader_and_has_its_log(status, recovered, mode, healthy):
    answers = {"/leaderhealth": (status, {}), METRICS: (200, {"log/recovered": recovered}), **REGISTERED}
    with daemon(answers) as port:
        answer = ask.ask("aurora_scheduler", "127.0.0.1", [port], library_port=port)
    assert (answer["mode"], answer["healthy"]) == (mode, healthy)


@pytest.mark.parametrize(
    ("library", "healthy"), [((200, {"log/recovered": 1}), True), ((200, {}), False), ((403, {}), False)]
)
def test_a_restarted_scheduler_is_healthy_only_if_the_state_of_its_log_can_be_read(library, healthy):
    with daemon({"/leaderhealth": (200, {}), METRICS: library, **REGISTERED}) as port:
        member = {"host": "127.0.0.1", "ports": [port], "library_port": port}
        assert ask.ask_member("aurora_scheduler", member)["healthy"]
        assert ask.ask_member("aurora_scheduler", {**member, "needs_log": True})["healthy"] == healthy


def test_the_embedded_scheduler_from_an_archive_needs_no_log():
    figures = {"framework_registered": 1, "scheduler_version": "0.22.0+embedded22"}
    with daemon({"/leaderhealth": (200, {}), METRICS: (404, {}), "/vars.json": (200, figures)}) as port:
        member = {"host": "127.0.0.1", "ports": [port], "library_port": port, "needs_log": True}
        assert ask.ask_member("aurora_scheduler", member)["healthy"]


def test_masters_and_schedulers_tell_how_many_vote():
    """Upstream's documentation of registrar/log/ensemble_size: it must stay below twice the quorum."""
    metrics = {"registrar/log/ensemble_size": 3.0, "log/ensemble_size": 5.0}
    with daemon({METRICS: (200, metrics), SLAVES: (307, {}), "/leaderhealth": (200, {})}) as port:
        assert ask.ask("mesos_master", "127.0.0.1", [port])["replicas"] == 3
        assert ask.ask("aurora_scheduler", "127.0.0.1", [port], library_port=port)["replicas"] == 5
        assert "replicas" not in ask.ask("aurora_scheduler", "127.0.0.1", [port])


@pytest.mark.parametrize(("leads", "replicas", "healthy"), [(False, 1, False), (False, 2, True), (True, 1, True)])
def test_a_follower_is_healthy_only_when_its_log_has_found_another_member(leads, replicas, healthy):
    metrics = {"registrar/log/ensemble_size": replicas, "log/ensemble_size": replicas}
    metrics |= {"master/elected": int(leads), "registrar/log/recovered": 1, "registrar/state_store_ms": 3.1}
    answers = {
        **REGISTERED,
        METRICS: (200, metrics),
        SLAVES: (200 if leads else 307, {}),
        "/leaderhealth": (200 if leads else 503, {}),
    }
    with daemon(answers) as port:
        assert ask.ask("mesos_master", "127.0.0.1", [port])["healthy"] == healthy
        assert ask.ask("aurora_scheduler", "127.0.0.1", [port], library_port=port)["healthy"] == healthy


def test_no_proxy_answers_for_a_daemon(monkeypatch):
    with daemon({}) as proxy, daemon({}) as gone:
        pass
    with daemon({f"http://127.0.0.1:{gone}/leaderhealth": (503, {})}) as proxy:
        monkeypatch.setenv("http_proxy", f"http://127.0.0.1:{proxy}")
        assert ask.ask("aurora_scheduler", "127.0.0.1", [gone])["mode"] == "down"


@pytest.mark.parametrize(
    ("said", "mode"),
    [
        ("Zookeeper version: 3.8.0-1, built on 2022\nMode: follower\n", "follower"),
        ("This ZooKeeper instance is not currently serving requests\n", "none"),
        ("", "none"),
        ("Mode: read-only\n", "read"),
    ],
)
def test_a_zookeeper_is_what_it_says(said, mode):
    class Answer(socketserver.BaseRequestHandler):
        def handle(self):
            self.request.recv(4)
            self.request.sendall(said.encode())

    with serving(socketserver.TCPServer(("127.0.0.1", 0), Answer)) as port:
        answer = ask.ask("zookeeper", "127.0.0.1", [port])
    assert (answer["mode"], answer["healthy"]) == (mode, mode == "follower")


def test_a_daemon_that_changes_its_port_is_asked_on_both():
    with daemon({}) as gone:
        pass
    with daemon({"/health": (200, "OK")}) as port:
        assert ask.ask("thermos", "127.0.0.1", [gone, port])["healthy"]


def test_an_elected_master_without_its_registry_votes_but_does_not_serve():
    with daemon({METRICS: (200, {"master/elected": 1, "registrar/log/recovered": 1}), SLAVES: (503, {})}) as port:
        answer = ask.ask("mesos_master", "127.0.0.1", [port], agents=True)
    assert (answer["mode"], answer["healthy"], answer["votes"]) == ("leader", False, True)


def test_the_leader_tells_where_its_active_agents_with_tasks_are():
    def describe(name, active, cpus):
        used = {"cpus": cpus, "mem": 0.0, "disk": 0.0, "gpus": 0.0}
        return {"hostname": name, "active": active, "pid": "slave(1)@192.0.2.12:5051", "used_resources": used}

    agents = [describe("busy", True, 0.1), describe("empty", True, 0.0), describe("dead", False, 0.1)]
    metrics = {"master/elected": 1, "registrar/log/recovered": 1, "registrar/state_store_ms": 1}
    with daemon({METRICS: (200, metrics), SLAVES: (200, {}), "/slaves": (200, {"slaves": agents})}) as port:
        answer = ask.ask("mesos_master", "127.0.0.1", [port], agents=True)
    assert (answer["agents"], answer["busy_agents"]) == (["busy", "empty"], {"busy": "192.0.2.12"})


def test_the_embedded_scheduler_tells_the_size_of_its_jobs():
    figures = {"framework_registered": 1, "jobs_used_bytes": 2, "jobs_limit_bytes": 1}
    with daemon({"/leaderhealth": (200, {}), "/vars.json": (200, figures)}) as port:
        assert ask.ask("aurora_scheduler", "127.0.0.1", [port])["jobs_bytes"] == {"used": 2, "limit": 1}


def test_a_leading_scheduler_that_mesos_does_not_know_does_not_serve():
    with daemon({"/leaderhealth": (200, {}), "/vars.json": (200, {"framework_registered": 0})}) as port:
        answer = ask.ask("aurora_scheduler", "127.0.0.1", [port])
    assert (answer["mode"], answer["healthy"]) == ("leader", False)


@pytest.mark.parametrize(
    ("state", "healthy"), [("STORAGE_PREPARED", True), ("PREPARING_STORAGE", False), ("DEAD", False)]
)
def test_a_scheduler_that_cannot_open_its_log_does_not_serve(state, healthy):
    with daemon({"/leaderhealth": (503, {}), "/vars.json": (200, {f"scheduler_lifecycle_{state}": 1})}) as port:
        assert ask.ask("aurora_scheduler", "127.0.0.1", [port], library_port=port)["healthy"] == healthy
