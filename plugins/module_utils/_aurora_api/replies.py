# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What a scheduler's reply means. The modules, the exporter and the clients ask here."""

from __future__ import annotations

import http.client
import re
from collections.abc import Callable
from typing import Any

from . import wire

# HTTP status -> why a call did not reach a leader. 502 is from the proxy.
NOT_LEADING = {307: "is not the leader", 502: "does not answer its proxy", 503: "reports no leader yet"}
Response = dict[str, Any]


class Absent(Exception):
    """The scheduler did not accept the call: it is not the leader, or it or its proxy does not answer."""


class Declined(Exception):
    """The leading scheduler rejected the call; the message is the scheduler's own."""


class Crashed(Declined):
    """The scheduler has answered with HTTP 500."""


def is_ok(response: Response) -> bool:
    return response.get("responseCode") == "OK"


def is_transient(response: Response) -> bool:
    return response.get("responseCode") == "ERROR_TRANSIENT"


def words(response: Response) -> str:
    """Return the scheduler's messages."""
    return ", ".join(detail.get("message") or "Unknown error" for detail in response.get("details", []))


def refusal(response: Response) -> str:
    """Return why a call has failed, without the whole job that some versions repeat."""
    message = words(response) or f"request failed with {response.get('responseCode')}"
    return re.sub(r":? *JobConfiguration\(.*", "", message, flags=re.DOTALL)


def content(response: Response) -> dict[str, Any]:
    """Return the one field of the result, or {} if the call has no result."""
    return next(iter(response.get("result", {}).values()), {})


def read_reply(scheduler: str, status: int, body: bytes) -> Response:
    """Return the response to a successful call in Thrift's JSON. Raises Absent or Declined. scheduler is its name in messages."""
    if status in NOT_LEADING:
        raise Absent(f"{scheduler} {NOT_LEADING[status]}")
    if status != 200:
        raise (Crashed if status == 500 else Declined)(f"{scheduler} returned HTTP {status} at /api")
    values = wire.unpack(body, wire.JSON).values
    response: Response = values.get("success", {"details": [values]})  # an exception of Thrift has only a message
    if is_transient(response):
        raise Absent(f"{scheduler} is not ready")
    if not is_ok(response):
        raise Declined(refusal(response))
    return response


def get_response(send: Callable[[str], Response], call: str) -> Response:
    """Return send(call). Upstream fails in getTasksWithoutConfigs if one task is a container without an executor."""
    crashes = (Crashed, wire.Malformed, http.client.IncompleteRead)  # a long answer breaks off
    try:
        return send(call)
    except (OSError, *crashes) as error:
        if call != "getTasksWithoutConfigs" or not isinstance(error.__cause__ or error, crashes):
            raise
    response = send("getTasksStatus")
    for task in content(response).get("tasks", []):
        task["assignedTask"]["task"].get("executorConfig", {}).pop("data", None)
    return response
