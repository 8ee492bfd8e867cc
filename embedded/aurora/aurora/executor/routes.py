# SPDX-License-Identifier: GPL-3.0-or-later
"""What the routes of the load balancers ask of a task: ports that answer before it runs, and time for its last requests."""

from __future__ import annotations

import contextlib
import json
import socket
from collections.abc import Collection
from pathlib import Path
from typing import NamedTuple

from ..common.text import read_text
from .job import Assignment, JobError
from .reports import say

CONNECT = 2  # seconds for one attempt
POLL = 0.25  # seconds between two looks at the ports
ESTABLISHED = "01"  # in /proc/net/tcp


class Routes(NamedTuple):
    """The routes that name one job. A port is given by its name, which is empty for the primary port."""

    ports: dict[str, str]  # by the route's name
    with_requests: list[str]  # the ports of routes for HTTP and gRPC; a TCP connection may be idle for ever
    ready_timeout: float
    finish_timeout: float
    standby: list[str]  # the ports that may stay closed


def read_routes(path: str, given: Assignment) -> Routes | None:
    """Return the routes that name a task's job, or None if no route does."""
    try:
        said = json.loads(read_text(path))
        if not (named := said["jobs"].get(f"{given.role}/{given.environment}/{given.name}")):
            return None
        ports = {name: route["port"] for name, route in named.items()}
        with_requests = [route["port"] for route in named.values() if route["protocol"] != "tcp"]
        standby = [route["port"] for route in named.values() if route.get("standby")]
        return Routes(ports, with_requests, float(said["ready_timeout"]), float(said["finish_timeout"]), standby)
    except FileNotFoundError:
        return None
    except (OSError, ValueError, LookupError, TypeError, AttributeError) as error:
        say(f"treating the job as one without a route, because {path} cannot be read: {error!r}")
        return None


def find_port(given: Assignment, name: str) -> int | None:
    """Return the number that the task announces for a route's port."""
    announcer = given.job.announce
    return given.ports.get(name or announcer.primary_port) if announcer else None


def find_unusable(routes: Routes, given: Assignment) -> dict[str, str]:
    """Return the routes that can never reach a task, each with its fault and the remedy."""
    faults = {}
    for route, name in routes.ports.items():
        if not given.job.announce:
            fault = "the job has no announce. Add announce=Announcer() to the job"
        elif not find_port(given, name):
            name = name or given.job.announce.primary_port
            fault = f"the job has no port named {name}. Use {{{{thermos.ports[{name}]}}}} in the job"
        else:
            continue
        faults[route] = f"{fault}, or change cluster_balancer_routes"
    return faults


def check_routes(routes: Routes, given: Assignment) -> None:
    """Refuse a task that none of its routes can reach, because an update would replace instances that serve."""
    faults = find_unusable(routes, given)
    if len(faults) == len(routes.ports):
        route, fault = next(iter(faults.items()))
        raise JobError(f"Task initialization failed: the route {route} names this job, but {fault}.")


def try_port(host: str, port: int) -> str:
    """Return why a port accepts no connection, or "". Balancers use IPv4."""
    try:
        with socket.socket(socket.AF_INET) as connection:
            connection.settimeout(CONNECT)
            connection.connect((host, port))
    except (OSError, UnicodeError, OverflowError) as error:
        return str(getattr(error, "strerror", None) or error)
    return ""


def find_silent_port(routes: Routes, given: Assignment, host: str) -> str:
    """Return a sentence about the first port of a route that does not answer at the announced address, or ""."""
    may_be_closed = {find_port(given, name) for name in routes.standby}
    for route, name in routes.ports.items():
        port = find_port(given, name)
        if port and port not in may_be_closed and (reason := try_port(host, port)):
            hint = "The program listens only on 127.0.0.1: use 0.0.0.0."
            if try_port("127.0.0.1", port):
                hint = "If a standby keeps this port closed, give the route standby: true."
            return f"{host}:{port} does not answer for the route {route} ({reason}). {hint}"
    return ""


def count_connections(ports: Collection[int | None]) -> int:
    """Return how many connections to these ports of the machine are open, even if no program has accepted them yet."""
    count = 0
    for table in ("tcp", "tcp6"):
        with contextlib.suppress(FileNotFoundError):  # a machine without IPv6
            for line in Path("/proc/net", table).read_text().splitlines()[1:]:
                _number, local, _remote, state = line.split(maxsplit=4)[:4]
                count += state == ESTABLISHED and int(local.rpartition(":")[2], 16) in ports
    return count
