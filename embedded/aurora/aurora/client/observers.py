# SPDX-License-Identifier: GPL-3.0-or-later
"""Requests to the observer of an agent: with a login only where the observer asks for one."""

import http.client
import json
import re
import urllib.parse
from typing import Any

from ..common.log_files import RAW, decode_piece
from .clusters import connect, describe_login, observer_url
from .exit_codes import AUTH, BAD_CONFIG, NETWORK, Exit

ANSWER = 30  # seconds, once the observer has accepted the connection
CONNECTIONS = 128  # that stay open; a process may have as few as 256 open files
LARGEST = 8 * 1024 * 1024  # bytes of an answer
URL = re.compile(r"https?://(?:[\w.-]+|\[[\da-f:.]+\])(?::\d{1,5})?", re.ASCII | re.IGNORECASE)


class Observer:
    """The observer of one agent, for one thread. scheduler is the URL of the scheduler that named the agent."""

    def __init__(self, cluster: str, host: str, scheduler: str, patience: float | None = None) -> None:
        self.cluster, self.host, self.scheduler, self.patience = cluster, host, scheduler, patience
        self.url = observer_url(cluster, host)
        if not URL.fullmatch(self.url):
            keys = "observers, observer_scheme and observer_port"
            raise self.fail(BAD_CONFIG, f"has no valid address: check {keys} in clusters.json")
        self.connection, self.login = connect(self.url, cluster)
        self.headers: dict[str, str] = {}

    def fail(self, code: int, text: str) -> Exit:
        return Exit(code, f"The observer of agent {self.host} ({self.url}) {text}")

    def send(self, path: str) -> tuple[http.client.HTTPResponse, bytes]:
        was_open = self.connection.sock is not None
        try:
            if not was_open:
                self.connection.connect()
                self.connection.sock.settimeout(self.patience or ANSWER)
            self.connection.request("GET", path, headers=self.headers)
            with self.connection.getresponse() as answer:
                data = answer.read(LARGEST)
                if answer.length and len(data) < LARGEST:  # read() with a limit does not notice this
                    raise http.client.IncompleteRead(data, answer.length)
                if not answer.isclosed():  # the unread rest would be taken for the next answer
                    self.close()
                return answer, data
        except (OSError, http.client.HTTPException) as error:
            self.close()
            if was_open and not isinstance(error, TimeoutError):  # the observer closes idle connections
                return self.send(path)
            remedy = "Check that this computer can resolve this name and reach this port"
            raise self.fail(NETWORK, f"is not responding: {error}. {remedy}") from None

    def close(self) -> None:
        """The next request opens a new connection."""
        self.connection.close()

    def log_in(self) -> None:
        if self.scheduler.startswith("https:") and not self.url.startswith("https:"):
            remedy = "Ask the operator to set aurora_cluster_security to tls"
            raise self.fail(AUTH, f"asks for a password without TLS, so the client did not send it. {remedy}")
        self.headers = self.login or connect(self.scheduler, self.cluster)[1]
        if not self.headers:
            where = urllib.parse.urlsplit(self.scheduler).hostname
            raise self.fail(AUTH, f"requires a login: add 'machine {where} login NAME password PASSWORD' to ~/.netrc")

    def ask(self, *parts: object, **query: int | str) -> Any:
        """Return the JSON at this path, or None if the observer has no such task or file.

        With raw=1, an observer since 3.0.0 sends a piece of a file as plain bytes. The result is the same.
        """
        path = "".join(f"/{urllib.parse.quote(str(part), safe='')}" for part in parts)
        path += f"?{urllib.parse.urlencode(query)}" if query else ""
        answer, data = self.send(path)
        secure = self.url.replace("http:", "https:", 1)
        # The only redirect that is followed: a login must not go to another address.
        if answer.status == 307 and secure != self.url and answer.headers["Location"] == secure + path:
            self.close()
            self.url, (self.connection, self.login) = secure, connect(secure, self.cluster)
            answer, data = self.send(path)
        if answer.status == 401 and not self.headers:
            self.log_in()
            answer, data = self.send(path)
        if answer.status in (401, 403):
            login = describe_login(self.cluster, urllib.parse.urlsplit(self.url).hostname)
            why = "wrong name or password" if answer.status == 401 else "the job is of another role"
            raise self.fail(AUTH, f"rejected {login if self.headers else 'the request'}: {why}")
        if answer.status == 404:
            return None
        try:
            if answer.status == 200 and isinstance(found := json.loads(answer.headers.get(RAW, data)), dict):
                return found | decode_piece(data) if RAW in answer.headers else found
        except ValueError:
            pass
        raise self.fail(NETWORK, f"returned HTTP {answer.status} {data[:100].decode(errors='replace').strip()!r}")
