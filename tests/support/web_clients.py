# SPDX-License-Identifier: GPL-3.0-or-later
"""Clients of the job hello_web behind the balancer of a scenario."""

from __future__ import annotations

import contextlib
import http.client
import threading
import time
from collections import Counter
from collections.abc import Iterator


def connect(address: str) -> http.client.HTTPConnection:
    return http.client.HTTPConnection(address, timeout=180)  # longer than the balancer waits for a dead machine


def ask(connection: http.client.HTTPConnection, method: str = "GET") -> str:
    """Return the greeting, or why the request failed. Nothing is tried twice."""
    try:
        connection.request(method, "/", b"order=1" if method == "POST" else None)
        answer = connection.getresponse()
        text = answer.read().decode().strip()
    except (OSError, http.client.HTTPException) as error:
        connection.close()
        return f"failed: {method}: {error!r}"
    return text if answer.status == 200 and text.startswith("Hello ") else f"failed: {method}: {answer.status} {text}"


def wait_for_both_instances(address: str) -> None:
    deadline = time.monotonic() + 300
    with contextlib.closing(connect(address)) as connection:
        while True:
            answers = {ask(connection), ask(connection)}
            if sum(text.startswith("Hello ") for text in answers) == 2:
                return
            assert time.monotonic() < deadline, answers
            time.sleep(0.2)


@contextlib.contextmanager
def send_requests(address: str, methods: tuple[str, ...] = ("GET", "POST"), pause: float = 0) -> Iterator[Counter]:
    """Clients for each method, on one connection and on new connections. At the end, the counter has their answers.

    pause: seconds between two requests of a client.
    """
    wait_for_both_instances(address)
    over, total = threading.Event(), Counter()
    answers = {(method, keeps): Counter() for method in methods for keeps in (True, False)}

    def send(method: str, keeps: bool) -> None:
        with contextlib.closing(connect(address)) as connection:
            while not over.wait(pause):
                answers[method, keeps][ask(connection, method)] += 1
                if not keeps:
                    connection.close()

    clients = [threading.Thread(target=send, args=kind) for kind in answers]
    for client in clients:
        client.start()
    try:
        yield total
    finally:
        over.set()
        for client in clients:
            client.join()
    total.update(sum(answers.values(), Counter()))
    print(f"{total.total()} requests: {dict(total)}")
    assert min(counts.total() for counts in answers.values()) > 100


@contextlib.contextmanager
def lose_no_request(
    address: str, methods: tuple[str, ...] = ("GET", "POST"), timeouts: int = 0, pause: float = 0
) -> Iterator[Counter]:
    """Send requests, and check their answers. timeouts: how many requests may get status 504."""
    with send_requests(address, methods, pause) as total:
        yield total
    failed = [text for text in total.elements() if text.startswith("failed")]
    assert len(failed) <= timeouts, total
    assert all(": 504 " in text for text in failed), total
    wait_for_both_instances(address)
