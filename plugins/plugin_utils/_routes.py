# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The one reader of the load balancer's routes, and of the place in ZooKeeper where executors announce instances."""

from __future__ import annotations

import re
import shlex
from collections.abc import Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.plugin_utils._endpoints import setting, zk_endpoints
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.reader import InvalidValueError, read

GROUP, ROUTES = "cluster_balancer", "cluster_balancer_routes"
ANY_HOST = "*"
HOST = re.compile(r"(?=.{1,253}$)(?!-)[a-z0-9_-]{1,63}(\.(?!-)[a-z0-9_-]{1,63})*")
PATH = re.compile(r"(/(?!\.+(/|$))[A-Za-z0-9._-]+)*")
JOB = re.compile(r"(?!\.+/)[\w.-]+/(?!\.+/)[\w.-]+/(?!\.+$)[\w.-]+", re.ASCII)
# Key of a route -> its form, and the form in words.
OPTIONAL = {
    "port": (re.compile(r"(?!\d+$)[\w.-]+", re.ASCII), "the name of one of the job's ports, such as http"),
    "health": (re.compile(r"/[\w.~/?&=%:,+-]*", re.ASCII), "a path without spaces or quotes, such as /health"),
}
# The executors' login in a secured cluster. It may write, and the balancer needs no login there.
OWN_LOGIN = "/etc/aurora-cluster/aurora-executor-zookeeper.json"

Route = dict[str, str]
Groups = Mapping[str, list[str]]


def normalize_host(text: str) -> str:
    """Return a host name as clients send it: in lower case, in ASCII and without a final dot. Return "" if it is invalid."""
    try:
        host = text.strip().lower().removesuffix(".").encode("idna").decode()
    except UnicodeError:
        return ""
    return host if host == ANY_HOST or HOST.fullmatch(host) else ""


def _parse_route(written: object, target: object) -> Route:
    host, slash, rest = str(written).strip().partition("/")
    host, path = normalize_host(host), (slash + rest).rstrip("/")
    if not isinstance(written, str) or not host or not PATH.fullmatch(path):
        raise ValueError(
            "the name must be a host name or '*', with an optional path of letters, digits, '.', '_' and '-', such as shop.example.org/api"
            " (no scheme, port or partial wildcard)"
        )
    given: dict[Any, Any] = dict(target) if isinstance(target, Mapping) else {"job": target}
    if unknown := sorted(map(str, given.keys() - {"job", *OPTIONAL})):
        raise ValueError(f"unknown key {unknown[0]}: the keys are job, {', '.join(OPTIONAL)}")
    job = given.get("job")
    if not isinstance(job, str) or not JOB.fullmatch(job.strip()):
        raise ValueError(f"the job must be ROLE/ENVIRONMENT/NAME, without the cluster's name, got {job!r}")
    for key, (form, words) in OPTIONAL.items():
        if key in given and not (isinstance(given[key], str) and form.fullmatch(given[key])):
            raise ValueError(f"{key} must be {words}, got {given[key]!r}")
    return {
        "name": host + path,
        "host": host,
        "path": path,
        "job": job.strip(),
        "port": str(given.get("port", "")),
        "health": str(given.get("health", "")),
        "health_host": "localhost" if host == ANY_HOST else host,
        "backend": "route:" + (host + path).replace("/", ":").replace(ANY_HOST, "_"),
    }


def parse_routes(given: Mapping[Any, Any]) -> tuple[list[Route], list[str]]:
    """Return the valid routes in the order of their names, and a message for each invalid route."""
    routes: dict[str, Route] = {}
    problems = []
    for written, target in given.items():
        try:
            route = _parse_route(written, target)
        except ValueError as error:
            problems.append(f"{ROUTES}: {written}: {error}")
            continue
        if routes.setdefault(route["backend"], route) is not route:
            problems.append(f"{ROUTES}: {written} is another spelling of the route {route['name']}: remove one of them")
    return sorted(routes.values(), key=lambda route: route["name"]), problems


def cluster_routes(hostvars: Any, groups: Groups) -> list[Route]:
    """The filter _routes: return name, host, path, job, port, health, health_host and backend of each route. All balancers have the same routes."""
    if not groups.get(GROUP):
        return []
    routes, problems = parse_routes(read(hostvars[groups[GROUP][0]], ROUTES))
    if problems:
        raise InvalidValueError("; ".join(problems))
    return routes


def describe_backends(routes: list[Route]) -> dict[str, dict[str, Any]]:
    """Return what the watcher knows of the routes: each backend's job and port, and the host name and path of its health check."""
    return {
        "backends": {route["backend"]: f"{route['job']}:{route['port']}" for route in routes},
        "checks": {route["backend"]: [route["health_host"], route["health"]] for route in routes if route["health"]},
    }


def read_executor_flags(options: object) -> dict[str, str] | None:
    """Return the flags in thermos_executor_flags of aurora_scheduler_options, or None if it is not set."""
    if not isinstance(options, Mapping) or options.get("thermos_executor_flags") is None:
        return None
    given = options["thermos_executor_flags"]
    words = shlex.split(" ".join(map(str, given)) if isinstance(given, list) else str(given))
    flags = {}
    for word, following in zip(words, [*words[1:], ""], strict=False):
        if word.startswith("--"):
            name, equals, value = word[2:].partition("=")
            flags[name] = value if equals or following.startswith("--") else following
    return flags


def announcing(hostvars: Any, groups: Groups) -> dict[str, str]:
    """Return where executors announce: ensemble, path, and login (the file on the agents, or "" if reading needs none)."""
    schedulers = groups.get("aurora_scheduler") or []
    flags = read_executor_flags(setting(hostvars, groups, "aurora_scheduler_options")) or {}
    ensemble = flags.get("announcer-ensemble") or (
        hostvars[schedulers[0]].get("aurora_scheduler_zk_endpoints") if schedulers else ""
    )
    login = flags.get("announcer-zookeeper-auth-config", "")
    return {
        "ensemble": str(ensemble or zk_endpoints(list(groups.get("zookeeper") or []), hostvars)),
        "path": flags.get("announcer-serverset-path", "/aurora").rstrip("/"),
        "login": "" if login == OWN_LOGIN else login,
    }
