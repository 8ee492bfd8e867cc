# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Call Aurora's API on the leading scheduler, with the machine's login if the scheduler requires it."""

from __future__ import annotations

import http.client
import time
import urllib.error
from collections.abc import Callable

from ansible_collections.aurora.cluster.plugins.module_utils._aurora_api import wire
from ansible_collections.aurora.cluster.plugins.module_utils._aurora_api.replies import (
    Absent,
    Declined,
    content,
    get_response,
    read_reply,
)
from ansible_collections.aurora.cluster.plugins.module_utils._look.fetch import Refused, fetch
from ansible_collections.aurora.cluster.plugins.module_utils._scheduler_port import choose_port

TIMEOUT = 30  # seconds to wait for a reply; a job with thousands of tasks is slow
PAUSE = 1
# A module's options for a scheduler or a master, as the filter `members` returns it.
MEMBER = {
    "host": {"type": "str", "required": True},
    "ports": {"type": "list", "elements": "int", "required": True},
    "library_port": {"type": "int"},
    "proxy_port": {"type": "int"},
}


def ask(host: str, port: int, call: str, arguments: dict, proxy_port: int | None = None) -> dict:
    """Return the result of a call to one scheduler, or {} if the reply has no result. Raises the same errors as answer_to."""
    return content(get_response(lambda name: answer_to(host, port, name, arguments, proxy_port), call))


def answer_to(host: str, port: int, call: str, arguments: dict, proxy_port: int | None = None) -> dict:
    """Return a scheduler's full reply to a successful call. Raises Absent, Declined, or OSError if the outcome of the call is unknown."""
    post = wire.pack(wire.Message(call, wire.CALL, 0, arguments), wire.JSON)
    try:
        port = choose_port(host, port, proxy_port)
    except urllib.error.URLError as error:
        raise Absent(f"{host}: {error.reason}") from None
    try:
        status, body = fetch(host, port, "/api", TIMEOUT, post=post)
    except Refused as error:
        raise Declined(f"{host}:{port}: {error}") from None
    except urllib.error.URLError as error:  # the call was not even sent
        raise Absent(f"{host}:{port}: {error.reason}") from None
    except (OSError, http.client.HTTPException) as error:
        raise OSError(f"{host}:{port}: {call}: {error}") from error
    return read_reply(f"{host}:{port}", status, body)


class Leader:
    """A client for the scheduler that currently leads."""

    def __init__(self, members: list[dict], patience: float) -> None:
        """Store the schedulers to try. members: host and ports of each scheduler. patience: seconds to wait for a new leader."""
        self.places = [(member["host"], port) for member in members for port in member["ports"]]
        self.proxy_ports = {member["host"]: member.get("proxy_port") for member in members}
        self.patience = patience

    def call(self, call: str, **arguments: object) -> dict:
        """Return the result of a call. Raises Declined, Absent if no leader is found in time, or OSError if no reply arrives."""
        return self._asked(ask, call, arguments)

    def answer(self, call: str, **arguments: object) -> dict:
        """Return the full reply, including its messages. Raises the same errors as `call`."""
        return self._asked(answer_to, call, arguments)

    def _asked(self, way: Callable[..., dict], call: str, arguments: dict) -> dict:
        end = time.monotonic() + self.patience
        while True:
            said = []
            for place in list(self.places):
                try:
                    found = way(*place, call, arguments, self.proxy_ports[place[0]])
                except Absent as error:
                    said.append(str(error))
                else:
                    self.places.remove(place)
                    self.places.insert(0, place)  # the next call tries it first
                    return found
            if time.monotonic() > end:
                raise Absent(f"No leading Aurora scheduler found. {'; '.join(said)}")
            time.sleep(PAUSE)
