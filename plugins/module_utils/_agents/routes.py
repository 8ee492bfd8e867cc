# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find out which instances of the balancers' routes answer, and what a drain would mean for these routes."""

from __future__ import annotations

import csv
import http.client
from collections.abc import Collection, Iterable, Mapping
from concurrent.futures import ThreadPoolExecutor
from typing import Any, NamedTuple

from ansible_collections.aurora.cluster.plugins.module_utils._look.fetch import fetch

TIMEOUT = 5
TABLE = "/routes;csv"
PLACED = ("ASSIGNED", "STARTING", "RUNNING")
UNPLACED = ("PENDING", "THROTTLED", "DRAINING", "PREEMPTING", "RESTARTING")  # each of these becomes a placed task
# Seconds for a scheduler to use an agent that has just come back. Upstream's tries a waiting task once a minute.
PLACING = 90


def read_servers(table: str) -> dict[str, set[str]]:
    """Return backend -> its healthy servers (HOST:PORT), from HAProxy's statistics in CSV."""
    found: dict[str, set[str]] = {}
    for row in csv.DictReader(table.removeprefix("# ").splitlines()):
        healthy = found.setdefault(row["pxname"], set())
        if row["svname"] not in ("FRONTEND", "BACKEND") and row["status"].startswith("UP"):
            healthy.add(row["svname"].lower())
    return found


def read_failed_checks(table: str) -> dict[str, set[str]]:
    """Return backend -> HAProxy's words for the failed checks of its servers."""
    found: dict[str, set[str]] = {}
    for row in csv.DictReader(table.removeprefix("# ").splitlines()):
        if row["svname"] not in ("FRONTEND", "BACKEND") and row["status"].startswith("DOWN"):
            found.setdefault(row["pxname"], set()).add(f"{row['check_desc']} {row['check_code']}".strip())
    return found


def fetch_page(member: Mapping[str, Any], path: str) -> str:
    """Return a page of a balancer, from the first of its ports that has the page. Raises OSError."""
    errors = []
    for port in member["ports"]:
        try:
            status, body = fetch(member["host"], port, path, TIMEOUT, known={})
            if status != 200:
                raise ValueError(f"HTTP {status}")
            return body.decode()
        except (OSError, ValueError, http.client.HTTPException) as error:
            errors.append(f"{member['host']}:{port}: {getattr(error, 'reason', error)}")
    raise OSError("; ".join(errors))


def ask_balancers(members: Iterable[Mapping[str, Any]]) -> tuple[dict[str, set[str]], list[str]]:
    """Return backend -> the servers that are healthy on every balancer that answers, and the errors of the other balancers."""
    found: dict[str, set[str]] = {}
    errors = []
    with ThreadPoolExecutor(32) as pool:  # every agent may have a balancer
        tables = [(member, pool.submit(fetch_page, member, TABLE)) for member in members]
    for member, table in tables:
        try:
            for backend, healthy in read_servers(table.result()).items():
                found[backend] = found.get(backend, healthy) & healthy
        except OSError as error:
            errors.append(str(error))
        except KeyError as error:
            errors.append(f"{member['host']}: the table lacks the column {error}")
    return found, errors


def list_empty_routes(
    member: Mapping[str, Any], routes: Iterable[Mapping[str, Any]], table: str
) -> list[tuple[Mapping[str, Any], str]]:
    """Return each route that has no healthy instance on a balancer, with the reason. That is "" if its job has announced nothing."""
    servers, failed = read_servers(table), read_failed_checks(table)
    empty = [route for route in routes if not servers.get(route["backend"], True)]
    unusable = fetch_page(member, "/unusable").split("/") if empty else []
    found = []
    for route in empty:
        job, reason = route["job"], ""
        if results := failed.get(route["backend"]):
            check = f"GET {route['health']} with Host: {route['health_host']}" if route["health"] else "a connection"
            reason = f"HAProxy's check fails for every instance of {job}: {', '.join(sorted(results))} (the check is {check})"
        elif route["backend"] in unusable:
            reason = (
                f"No instance of {job} announces a usable {route['port'] or 'primary'} port "
                "(`journalctl -u cluster-balancer-watcher` shows why)"
            )
        found.append((route, reason))
    return found


def describe_outages(
    member: Mapping[str, Any], routes: Iterable[Mapping[str, Any]], before: Mapping[str, Any]
) -> list[str]:
    """Return a message for each route that has no healthy instance on a balancer, although its job has announced instances.

    before: route -> its healthy instances before a change. A route that has lost them gets a message too.
    """
    try:
        empty = list_empty_routes(member, routes, fetch_page(member, TABLE))
    except (OSError, KeyError) as error:
        return [f"{member['host']}: cannot tell whether the routes have healthy instances: {error}"]
    found = []
    for route, reason in empty:
        if reason:
            reason += ". Check the job and the network between the machines"
        elif before.get(route["name"]):
            reason = f"The route had instances before this change, but {route['job']} has announced none. Start the job"
        else:
            continue
        result = (
            "connections to the route {} are closed"
            if route.get("listen")
            else "requests for the route {} get status 503"
        )
        found.append(
            f"{member['host']}: {result.format(route['name'])}. {reason}, "
            "or change the route in cluster_balancer_routes."
        )
    return found


class Outlook(NamedTuple):
    """What a drain means for one route."""

    last: bool  # whether it takes all instances that answer
    coming: list[str]  # instances that should answer on other agents, but do not yet
    wait: bool  # whether there is still hope for one of them
    holders: tuple[str, ...] = ()  # the leaving agents that have its instances
    room: bool = True  # whether any other agent takes tasks


def foresee(
    tasks: Iterable[Mapping[str, Any]],
    healthy: Collection[str],
    leaving: Collection[str],
    open_agents: Collection[str],
    since: float,
    waited: float,
) -> Outlook:
    """Return the outlook of a route whose job has these active tasks.

    since: the time before which a task's last event must lie to count as broken instead of starting. waited: seconds that the drain has waited.
    """
    here = elsewhere = wait = False
    coming, unplaced, used = [], [], set()
    for task in tasks:
        assigned, status = task["assignedTask"], task["status"]
        name, host = f"instance {assigned.get('instanceId', 0)} ({status})", assigned.get("slaveHost", "")
        if status in UNPLACED:
            unplaced.append((name, status))
        if status not in PLACED:
            continue
        used.add(host)
        if any(f"{host.lower()}:{port}" in healthy for port in assigned.get("assignedPorts", {}).values()):
            here, elsewhere = here or host in leaving, elsewhere or host not in leaving
        elif host not in leaving:
            coming.append(name)
            wait = wait or task["taskEvents"][-1]["timestamp"] / 1000 > since
    staying = {*open_agents} - {*leaving}
    # Without such an agent, an instance of a job with `host: limit:1` waits for the very agent that is away.
    if staying - used:
        coming += [name for name, _status in unplaced]
        wait = wait or (waited < PLACING and any(status != "THROTTLED" for _name, status in unplaced))
    holders = tuple(agent for agent in leaving if agent in used)
    return Outlook(here and not elsewhere, sorted(coming), here and wait, holders, bool(staying))
