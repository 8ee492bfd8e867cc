# SPDX-License-Identifier: GPL-3.0-or-later
"""What a health check asks for, and what a row of them means."""

import threading
from http.server import BaseHTTPRequestHandler, HTTPServer

import pytest
from aurora.executor import health
from aurora.executor.job import HealthChecks, HttpCheck

GOOD, BAD = None, "it is ill"


@pytest.mark.parametrize(
    ("said", "results", "expected"),
    [
        ({}, [GOOD], "runs"),
        ({}, [BAD, BAD, BAD], "Failed health check! it is ill"),  # two are forgiven: 15 s of every 10
        ({}, [BAD, BAD, GOOD], "runs"),
        ({}, [GOOD, BAD], "Failed health check! it is ill"),  # once it runs, none is
        ({"initial_interval_secs": 0}, [BAD], "Failed health check! it is ill"),
        ({"max_consecutive_failures": 1}, [GOOD, BAD, GOOD, BAD], "runs"),
        ({"max_consecutive_failures": 1}, [GOOD, BAD, BAD], "Failed health check! it is ill"),
        ({"min_consecutive_successes": 2}, [GOOD], "not yet"),
        ({"min_consecutive_successes": 2}, [GOOD, BAD, GOOD, GOOD], "runs"),
        (
            {"min_consecutive_successes": 2, "max_consecutive_failures": 1},
            [GOOD, BAD, GOOD, BAD, GOOD, BAD],
            "Failed health check! Not enough successful health checks in time. Last failure: it is ill",
        ),
    ],
)
def test_row_of_checks(said, results, expected):
    judge = health.Judge(HealthChecks(**said))
    verdicts = [judge.hear(result) for result in results]
    assert [verdict for verdict in verdicts[:-1] if verdict] == []
    assert (verdicts[-1] or ("runs" if judge.runs else "not yet")) == expected


@pytest.fixture(scope="module")
def port():
    pages = {"/health": (200, " OK\n"), "/sick": (200, "no"), "/error": (500, "ok"), "/moved": (302, "")}

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self):
            status, text = pages.get(self.path, (404, "nothing"))
            self.send_response(status)
            if status == 302:
                self.send_header("Location", "/health")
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
        ("/sick", "ok", 0, "/sick returned 'no', expected 'ok'"),
        ("/none", "ok", 0, "/none returned HTTP 404 'nothing', expected 'ok'"),
        ("/health", "ok", 201, "/health returned HTTP 200, expected 201"),
        ("/bad path", "ok", 0, "/bad path on port PORT did not respond: URL can't contain control characters."),
    ],
)
def test_answer(port, endpoint, response, code, reason):
    said = health.ask_http(port, HttpCheck(endpoint, response, code), 5)
    assert (said or "").startswith((reason or "").replace("PORT", str(port)))
    assert bool(said) == bool(reason)
