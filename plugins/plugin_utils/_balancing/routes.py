# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The one reader of the load balancer's routes, and of the place in ZooKeeper where executors announce instances."""

from __future__ import annotations

import hashlib
import ipaddress
import re
import shlex
from collections.abc import Mapping
from encodings import idna
from typing import Any

from ansible.module_utils.parsing.convert_bool import boolean
from ansible_collections.aurora.cluster.plugins.module_utils._hosts.entries import canonical
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.endpoints import setting, zk_endpoints
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.reader import (
    InvalidValueError,
    read,
    split_list,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.shared import compute_once

GROUP, ROUTES = "cluster_balancer", "cluster_balancer_routes"
LOCAL = "cluster_balancer_local"
# Users write this address into their secrets, so it must never change. haproxy.cfg.j2 has it too.
LOOPBACK = "127.0.0.100"
ANY_HOST = "*"
HOST = re.compile(r"(?=.{1,253}$)(?!-)[a-z0-9_-]{1,63}(\.(?!-)[a-z0-9_-]{1,63})*")
PATH = re.compile(r"(/(?!\.+(/|$))[A-Za-z0-9._-]+)*")
JOB = re.compile(r"(?!\.+/)[\w.-]+/(?!\.+/)[\w.-]+/(?!\.+$)[\w.-]+", re.ASCII)
# Key of a route -> its form, and the form in words.
OPTIONAL = {
    "port": (re.compile(r"(?!\d+$)[\w.-]+", re.ASCII), "the name of one of the job's ports, such as http"),
    "health": (re.compile(r"/[\w.~/?&=%:,+-]*", re.ASCII), "a path without spaces or quotes, such as /health"),
}
SWITCHES = {"sticky": False, "keepalive": False, "retry": True, "standby": False}  # with their defaults
KEYS = ("job", *OPTIONAL, "timeout", *SWITCHES, "protocol", "listen", "networks")
# Protocol -> the keys that would have no effect with it.
PROTOCOLS = {
    "http": ("listen", "networks"),
    "grpc": ("listen", "networks", "health", "sticky", "keepalive"),
    "tcp": ("health", "sticky", "keepalive", "retry"),
}
GRPC = "proto h2 pool-max-conn 0"  # options of a server in HAProxy; http-server-close does not close idle connections of HTTP/2
# Python's IDNA 2003 replaces or drops these characters. Today's clients keep them.
DEVIATIONS = re.compile("([\u00df\u03c2\u200c\u200d])")
# The executors' login in a secured cluster. It may write, and the balancer needs no login there.
OWN_LOGIN = "/etc/aurora-cluster/aurora-executor-zookeeper.json"

Route = dict[str, Any]
Groups = Mapping[str, list[str]]


def _encode_label(label: str) -> str:
    if not DEVIATIONS.search(label):
        return label.lower().encode("idna").decode()
    parts = [part if DEVIATIONS.fullmatch(part) else idna.nameprep(part) for part in DEVIATIONS.split(label)]
    return "xn--" + "".join(parts).encode("punycode").decode()


def normalize_host(text: str) -> str:
    """Return a host name as clients send it: in lower case, in ASCII and without a final dot. Return "" if it is invalid."""
    try:
        host = ".".join(map(_encode_label, text.strip().removesuffix(".").split(".")))
    except UnicodeError:
        return ""
    return host if host == ANY_HOST or HOST.fullmatch(host) else ""


def _parse_behavior(given: Mapping[str, Any]) -> dict[str, Any]:
    """Return protocol, timeout (0 for the balancer's own) and the switches of a route."""
    protocol = str(given.get("protocol", "http")).strip().lower()
    if protocol not in PROTOCOLS:
        raise ValueError(f"protocol must be one of {', '.join(PROTOCOLS)}, got {given['protocol']!r}")
    if useless := [key for key in PROTOCOLS[protocol] if key in given]:
        raise ValueError(f"{useless[0]} does not work with the protocol {protocol}: remove it, or set another protocol")
    timeout = str(given.get("timeout", 0)).strip()
    if "timeout" in given and not re.fullmatch(r"0*[1-9][0-9]{0,5}", timeout):
        raise ValueError(f"timeout must be a number of seconds from 1 to 999999, got {given['timeout']!r}")
    found: dict[str, Any] = {"protocol": protocol, "timeout": int(timeout)}
    for key, default in SWITCHES.items():
        try:
            found[key] = boolean(given.get(key, default))
        except TypeError:
            raise ValueError(f"{key} must be true or false, got {given[key]!r}") from None
    return found


def _parse_listener(name: str, given: Mapping[str, Any]) -> dict[str, Any]:
    """Return the port of a TCP route, and the networks that may connect besides the cluster's machines."""
    if name == ANY_HOST or "/" in name:
        raise ValueError("a TCP route has no host name or path: give it a plain name, such as redis")
    port = str(given.get("listen")).strip()
    if not re.fullmatch(r"[0-9]{1,5}", port) or not 0 < int(port) < 65536:
        raise ValueError(f"listen must be the port on the balancers, from 1 to 65535, got {given.get('listen')!r}")
    networks = []
    for network in split_list(given.get("networks") or []):
        try:
            networks.append(str(ipaddress.ip_network(str(network).strip())))
        except ValueError as error:
            raise ValueError(
                f"networks must be a list of addresses or networks, such as 10.0.0.0/24: {error}"
            ) from None
    return {"listen": int(port), "networks": networks}


def _parse_route(written: object, target: object) -> Route:
    host, slash, rest = str(written).strip().partition("/")
    host, path = normalize_host(host), (slash + rest).rstrip("/")
    if not isinstance(written, str) or not host or not PATH.fullmatch(path):
        raise ValueError(
            "the name must be a host name or '*', with an optional path of letters, digits, '.', '_' and '-', such as shop.example.org/api"
            " (no scheme, port or partial wildcard)"
        )
    given: dict[Any, Any] = dict(target) if isinstance(target, Mapping) else {"job": target}
    if unknown := sorted(map(str, given.keys() - {*KEYS})):
        raise ValueError(f"unknown key {unknown[0]}: the keys are {', '.join(KEYS)}")
    job = given.get("job")
    if not isinstance(job, str) or not JOB.fullmatch(job.strip()):
        raise ValueError(f"the job must be ROLE/ENVIRONMENT/NAME, without the cluster's name, got {job!r}")
    for key, (form, words) in OPTIONAL.items():
        if key in given and not (isinstance(given[key], str) and form.fullmatch(given[key])):
            raise ValueError(f"{key} must be {words}, got {given[key]!r}")
    behavior = _parse_behavior(given)
    # The routes of one host name must not share a cookie.
    cookie = "instance-" + hashlib.sha256((host + path).encode()).hexdigest()[:8]
    return {
        **behavior,
        **(_parse_listener(host + path, given) if behavior["protocol"] == "tcp" else {"listen": 0, "networks": []}),
        "cookie": cookie if behavior["sticky"] else "",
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
    """The filter _routes: return the keys of each route, with its name, host, path, health_host, cookie and backend. All balancers have the same routes."""
    if not groups.get(GROUP):
        return []
    routes, problems = parse_routes(read(hostvars[groups[GROUP][0]], ROUTES))
    if problems:
        raise InvalidValueError("; ".join(problems))
    return routes


def is_local(variables: Mapping[str, Any]) -> bool:
    """Return whether a balancer serves only the TCP routes, and only at LOOPBACK."""
    try:
        return bool(read(variables, LOCAL))
    except InvalidValueError:  # the check of values reports it
        return False


def list_public(hostvars: Any, groups: Groups) -> list[str]:
    """Return the balancers that serve other machines."""
    return compute_once(_reject_local, groups.get(GROUP) or [], hostvars)


def _reject_local(balancers: list[str], hostvars: Any) -> list[str]:
    return [host for host in balancers if not is_local(hostvars[host])]


def describe_backends(routes: list[Route]) -> dict[str, dict[str, Any]]:
    """Return what the watcher knows of the routes: each backend's job and port, the host name and path of its check, and its servers' options."""
    return {
        "backends": {route["backend"]: f"{route['job']}:{route['port']}" for route in routes},
        "checks": {route["backend"]: [route["health_host"], route["health"]] for route in routes if route["health"]},
        "options": {route["backend"]: GRPC for route in routes if route["protocol"] == "grpc"},
    }


def list_routed_jobs(hostvars: Any, groups: Groups) -> dict[str, dict[str, Route]]:
    """The filter _routed_jobs: return what executors know of the routes, which is job -> route -> its port, protocol and standby."""
    jobs: dict[str, dict[str, Route]] = {}
    for route in cluster_routes(hostvars, groups):
        jobs.setdefault(route["job"], {})[route["name"]] = {key: route[key] for key in ("port", "protocol", "standby")}
    return jobs


def list_tcp_routes(variables: Mapping[str, Any]) -> list[Route]:
    """Return the valid TCP routes of a balancer, for checks that go on although a route is invalid."""
    try:
        return [route for route in parse_routes(read(variables, ROUTES))[0] if route["listen"]]
    except InvalidValueError:
        return []


def can_share_port(variables: Mapping[str, Any], port: int, address: str) -> bool:
    """Return whether a balancer's TCP route can listen although another program has its port at this address."""
    if address in ("0.0.0.0", "::", LOOPBACK):  # noqa: S104 compared, not bound
        return False
    return any(
        is_local(variables) or (ipaddress.ip_address(address).is_loopback and not route["networks"])
        for route in list_tcp_routes(variables)
        if route["listen"] == port
    )


def list_addresses(host: str, variables: Mapping[str, Any]) -> list[str]:
    """Return the IP addresses that the inventory has for a machine."""
    own = [variables.get("ansible_host", host), *split_list(variables.get("cluster_address"))]
    return [address for text in own if (address := canonical(str(text)))]


def list_tcp_clients(hostvars: Any, groups: Groups, machines: list[str] | None = None) -> list[str]:
    """The filter _tcp_clients: return the addresses of the cluster's machines, or of these, if a TCP route needs them."""
    if not any(route["listen"] for route in cluster_routes(hostvars, groups)):
        return []
    return compute_once(_list_all_addresses, machines or groups.get("aurora_cluster", []), hostvars)


def _list_all_addresses(machines: list[str], hostvars: Any) -> list[str]:
    return sorted({address for host in machines for address in list_addresses(host, hostvars[host])})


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
    ensemble = ",".join(split_list(flags.get("announcer-ensemble"))) or (
        hostvars[schedulers[0]].get("aurora_scheduler_zk_endpoints") if schedulers else ""
    )
    login = flags.get("announcer-zookeeper-auth-config", "")
    return {
        "ensemble": str(ensemble or zk_endpoints(list(groups.get("zookeeper") or []), hostvars)),
        "path": flags.get("announcer-serverset-path", "/aurora").rstrip("/"),
        "login": "" if login == OWN_LOGIN else login,
    }
