# SPDX-License-Identifier: GPL-3.0-or-later
"""Send requests to the routes of the balancer while something else goes on."""

from __future__ import annotations

import contextlib
import http.client
import socket
import ssl
import threading
import time
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path

PAUSE, TIMEOUT, LONGEST = 0.2, 60, 7200  # seconds: between requests, for one request, and for all


@dataclass(frozen=True)
class Page:
    """What a route must answer. With an authority, the request goes over HTTPS."""

    address: str
    name: str
    text: str
    authority: Path | None = None
    port: int = 0

    def find_problem(self) -> str:
        connection = http.client.HTTPConnection(self.name)
        try:
            port = self.port or (443 if self.authority else 80)
            connection.sock = socket.create_connection((self.address, port), TIMEOUT)
            if self.authority:
                context = ssl.create_default_context(cafile=self.authority)
                connection.sock = context.wrap_socket(connection.sock, server_hostname=self.name)
            connection.request("GET", "/")
            answer = connection.getresponse()
            body = answer.read().decode(errors="replace")
        except (OSError, http.client.HTTPException) as error:
            return f"{self.name}: {error!r}"
        finally:
            connection.close()
        return "" if answer.status == 200 and self.text in body else f"{self.name}: {answer.status} {body[:80]!r}"


@dataclass
class Load:
    answered: list[str] = field(default_factory=list)
    failed: list[str] = field(default_factory=list)


@contextlib.contextmanager
def send_requests(pages: list[Page]) -> Iterator[Load]:
    """Request each page again and again, until the block ends."""
    load, ended, end = Load(), threading.Event(), time.monotonic() + LONGEST

    def request(page: Page) -> None:
        while time.monotonic() < end:
            if problem := page.find_problem():
                load.failed.append(f"{time.strftime('%T')} {problem}")
            else:
                load.answered.append(page.name)
            if ended.wait(PAUSE):
                return
        load.failed.append(f"{page.name}: no more requests were sent after {LONGEST} s")

    threads = [threading.Thread(target=request, args=[page]) for page in pages]
    for thread in threads:
        thread.start()
    try:
        yield load
    finally:
        ended.set()
        for thread in threads:
            thread.join()
