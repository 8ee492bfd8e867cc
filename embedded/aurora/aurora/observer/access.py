# SPDX-License-Identifier: GPL-3.0-or-later
"""Who is asking the observer, and which tasks they may see."""

from __future__ import annotations

import hmac
import json
import logging
import os
import socket
import sys
from pathlib import Path
from typing import Any, NamedTuple

from ..common import job_roles, mesos, web
from ..common.text import read_text
from .records import Record

log = logging.getLogger("access")
AGENT_LOGINS = "/etc/aurora-cluster/mesos-agent-credentials.json"
ESTABLISHED = "01"  # in /proc/net/tcp


class Owner(NamedTuple):
    role: str
    private: bool  # the role was declared when the task started


def find_owner(run: Path, task: Record) -> Owner:
    return Owner(str(task.get("job") or task["user"]).partition("/")[0], os.path.lexists(run / job_roles.PRIVATE))


class Viewer(NamedTuple):
    """With `login`, the viewer sees only `roles`. Without one, the viewer sees all but `roles`, which are the declared roles."""

    roles: frozenset[str]
    login: str = ""

    def sees(self, owner: Owner) -> bool:
        if self.login:
            return owner.role in self.roles
        return owner.role not in self.roles and not owner.private

    def refuse(self) -> web.Problem:
        return web.Problem(403, f"{self.login} is not a member of this task's role") if self.login else ask_for_login()


def ask_for_login() -> web.Problem:
    asks = {"WWW-Authenticate": 'Basic realm="Thermos observer"'}
    return web.Problem(401, "Log in with your own login, or with the credentials for the Mesos agent", **asks)


def _report_unreadable(path: Path, error: Exception) -> web.Problem:
    # Only the type of the error, because its text may quote the file.
    log.error("cannot read %s (%s), so logins will fail", path, type(error).__name__)
    return web.Problem(503, "Cannot read the credentials file; see the observer log for details")


def _find_login(header: str, path: Path) -> dict[str, Any] | None:
    """Return the entry that the header Authorization matches, from a file in the format of Mesos' credentials."""
    try:
        known = {
            mesos.basic(one["principal"], one["secret"]): one for one in json.loads(read_text(path))["credentials"]
        }
    except (OSError, ValueError, LookupError, TypeError) as error:
        raise _report_unreadable(path, error) from None
    return next((one for valid, one in known.items() if hmac.compare_digest(header.encode(), valid.encode())), None)


def is_root(connection: socket.socket) -> bool:
    """Return whether the other end of a connection is a socket of root on this machine."""
    if connection.family != socket.AF_INET:
        return False
    ends = [
        f"{int.from_bytes(socket.inet_aton(address), sys.byteorder):08X}:{port:04X}"
        for address, port in (connection.getpeername(), connection.getsockname())
    ]
    # A socket that its process has closed has the owner 0 too, but another state.
    rows = map(str.split, Path("/proc/net/tcp").read_text().splitlines())
    return any(row[1:4] == [*ends, ESTABLISHED] and row[7] == "0" for row in rows)


def identify(request: web.Handler, needs_login: bool) -> Viewer | None:
    """Return who sends a request, or None for somebody who sees everything. Raises Problem."""
    members, agents = job_roles.locate("logins.json"), os.environ.get("OBSERVER_LOGINS")
    only_root = os.environ.get("OBSERVER_LOCAL_LOGIN") == "required"
    if not (agents or only_root or members.exists()):  # the cluster is not secured
        return None
    if header := request.headers.get("Authorization"):
        if _find_login(header, Path(agents or AGENT_LOGINS)):
            return None
        if members.exists() and (member := _find_login(header, members)):
            return Viewer(frozenset(member["roles"]), member["principal"])
    if needs_login:
        raise ask_for_login()
    if job_roles.FOR_TASK not in request.headers and is_root(request.connection):
        return None
    if only_root:
        raise ask_for_login()
    try:
        return Viewer(frozenset(job_roles.read_roles()))
    except (OSError, ValueError) as error:
        raise _report_unreadable(job_roles.locate("roles.json"), error) from None
