# SPDX-License-Identifier: GPL-3.0-or-later
"""What a health check asks for, and what a row of them means."""

import socket
import threading
from concurrent.futures import ThreadPoolExecutor
from http.server import BaseHTTPRequestHandler, HTTPServer

import pytest
from aurora.executor import health
from aurora.executor.job import HealthChecks, HttpCheck

GOOD, BAD = None, "it is ill"
LATE = health.Late("GET / did not respond within 1 s (timeout_secs)")
SLOW = "Failed health check! it is ill. Read the program's log. If it only starts slowly, raise initial_interval_secs (now %d)."
ILL = "Failed health check! it is ill. Read the program's log. If it recovers by itself, raise max_consecutive_failures (now %d)."


@pytest.mark.parametrize(
    ("said", "results", "expected"),
    [
        ({}, [GOOD], "runs"),
        ({}, [BAD, BAD, BAD], SLOW % 15),  # two are forgiven: 15 s of every 10
        ({}, [BAD, BAD, GOOD], "runs"),
        ({}, [GOOD, BAD], "runs"),  # also after a success
        ({}, [GOOD, BAD, BAD], ILL % 0),
        ({"initial_interval_secs": 0}, [BAD], SLOW % 0),
        ({"max_consecutive_failures": 1}, [GOOD, BAD, GOOD, BAD], "runs"),
        ({"max_consecutive_failures": 1}, [GOOD, BAD, BAD, BAD], ILL % 1),
        ({"min_consecutive_successes": 2}, [GOOD], "not yet"),
        ({"min_consecutive_successes": 2}, [GOOD, BAD, GOOD, GOOD], "runs"),
        (
            {"min_consecutive_successes": 2, "max_consecutive_failures": 1},
            [GOOD, BAD, GOOD, BAD, GOOD, BAD],
            "Failed health check! Not enough successful health checks in time. Last failure: it is ill. "
            "Read the program's log. If it only starts slowly, raise initial_interval_secs (now 15).",
        ),
    ],
)
def test_row_of_checks(said, results, expected):
    judge = health.Judge(HealthChecks(**said))
    verdicts = [judge.hear(result) for result in results]
    assert [verdict for verdict in verdicts[:-1] if verdict] == []
    assert (verdicts[-1] or ("runs" if judge.runs else "not yet")) == expected


@pytest.mark.parametrize(
    ("results", "failing"),
    [
        ([GOOD, BAD], True),
        ([GOOD, BAD, GOOD], False),
        ([GOOD, BAD, LATE], True),
        ([GOOD, LATE, LATE], False),  # it may only be busy
        ([GOOD, LATE, LATE, LATE], True),
        ([GOOD, health.extend_reason(LATE, "(command 'sleep 9')")], False),
        ([GOOD, "The health check exited with code 1: (timeout_secs)"], True),  # the program's words decide nothing
        ([GOOD, LATE, LATE, GOOD, LATE], False),
    ],
)
def test_task_is_unfit_for_requests_even_in_its_grace_period(results, failing):
    judge = health.Judge(HealthChecks(initial_interval_secs=600, max_consecutive_failures=2))
    assert [judge.hear(result) for result in results] == [None] * len(results)
    assert judge.failing == failing


@pytest.fixture(scope="module")
def port():
    pages = {"/health": (200, " OK\n"), "/sick": (200, "no"), "/error": (500, "ok"), "/moved": (302, "")}
    pages |= {"/secure": (302, ""), "/strict": (400, "Bad Request")}

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self):
            proxied = self.headers["X-Forwarded-Proto"] == "https"
            if self.path.startswith("/forced/"):
                self.path = self.path.removeprefix("/forced") if proxied else "/secure"
            elif self.path == "/only-proxied" and proxied:
                self.path = "/health"
            status, text = pages.get(self.path, (404, "nothing"))
            self.send_response(status)
            if status == 302:
                secure = f"https://localhost:{self.server.server_port}/secure?token=hush"
                self.send_header("Location", secure if self.path == "/secure" else "/health")
            self.end_headers()
            self.wfile.write(text.encode())

        def log_message(self, *_words):
            pass

    found = HTTPServer(("127.0.0.1", 0), Handler)
    threading.Thread(target=found.serve_forever, daemon=True).start()
    yield found.server_port
    found.shutdown()


@pytest.mark.parametrize(
    ("endpoint", "response", "code", "reason"),
    [
        ("/health", "ok", 0, None),
        ("health", "ok", 200, None),
        ("/moved", "ok", 200, None),
        ("/sick", "", 0, None),
        ("/none", "", 404, None),
        ("/error", "", 0, None),  # neither is asked for, so any answer will do
        ("/error", "ok", 500, None),
        ("/error", "ok", 0, "/error returned HTTP 500 'ok', expected 'ok' with a status below 400"),
        ("/sick", "ok", 0, "/sick returned HTTP 200 'no', expected 'ok' (expected_response)"),
        ("/none", "ok", 0, "/none returned HTTP 404 'nothing', expected 'ok'"),
        ("/health", "ok", 201, "/health returned HTTP 200 'OK', expected status 201 (expected_response_code)"),
        (
            "/strict",
            "",
            200,
            "/strict returned HTTP 400 'Bad Request', expected status 200 (expected_response_code). The program may not accept localhost",
        ),
        ("/moved", "well", 0, "/moved was redirected to http://localhost:PORT/health, which returned HTTP 200 'OK'"),
        ("/secure", "ok", 0, "/secure was redirected to https://localhost:PORT/secure, which did not respond"),
        ("/bad path", "ok", 0, "/bad path did not respond: URL can't contain control characters."),
    ],
)
def test_answer(port, endpoint, response, code, reason):
    said = health.HttpProbe(port, HttpCheck(endpoint, response, code), 5).ask()
    said = said and said.detail
    assert (said or "").startswith(f"GET http://localhost:PORT{reason}".replace("PORT", str(port)) if reason else "")
    assert bool(said) == bool(reason)


@pytest.mark.parametrize("answer", [b"HTTP/1.0 500 Error\r\n\r\nhush", b"hush\r\n", b"HTTP/hush 200 OK\r\n\r\n"])
def test_only_the_detail_has_the_answer(answer):
    with socket.create_server(("127.0.0.1", 0)) as server, ThreadPoolExecutor() as pool:
        reason = pool.submit(health.HttpProbe(server.getsockname()[1], HttpCheck(), 30).ask)
        with server.accept()[0] as connection:
            connection.sendall(answer)
            assert ("hush" in reason.result(), "hush" in reason.result().detail) == (False, True)


def test_slow_answer_names_its_setting():
    with socket.create_server(("127.0.0.1", 0)) as deaf:
        said = health.HttpProbe(deaf.getsockname()[1], HttpCheck(), 0.1).ask()
    assert said.endswith("/health did not respond within 0.1 s (timeout_secs)")
    assert isinstance(said, health.Late)


def test_only_a_redirect_to_https_makes_the_check_ask_as_the_balancer_does(port):
    forced = health.HttpProbe(port, HttpCheck("/forced/health"), 5)
    assert [forced.ask(), forced.ask()] == [None, None]
    assert "returned HTTP 500" in health.HttpProbe(port, HttpCheck("/forced/error"), 5).ask()
    assert "returned HTTP 404" in health.HttpProbe(port, HttpCheck("/only-proxied"), 5).ask()


def test_error_status_counts_before_its_body_has_ended():
    with socket.create_server(("127.0.0.1", 0)) as server, ThreadPoolExecutor() as pool:
        reason = pool.submit(health.HttpProbe(server.getsockname()[1], HttpCheck(), 30).ask)
        with server.accept()[0] as connection:
            connection.sendall(b"HTTP/1.0 500 Error\r\n\r\nx")
            assert "returned HTTP 500" in reason.result()
