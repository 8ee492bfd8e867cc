# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The addresses of the balancer's routes, for status, drill and hello_world."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.plugin_utils._balancing.balancer import normalize_name
from ansible_collections.aurora.cluster.plugins.plugin_utils._balancing.routes import (
    ANY_HOST,
    GROUP,
    LOOPBACK,
    Groups,
    Route,
    cluster_routes,
    list_public,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.reader import read

FEW = 3  # instances that a table names


def _compose_url(route: Route, variables: Mapping[str, Any], host: str) -> str:
    """Return the URL of a route on the balancer with these variables, with HTTPS if the route has a certificate."""
    names = {normalize_name(name) for name in read(variables, "cluster_balancer_certificates")}
    secure = names & {ANY_HOST, route["host"], f"*.{route['host'].partition('.')[2]}"}
    scheme, variable, usual = ("https", "https_port", 443) if secure else ("http", "port", 80)
    port = read(variables, f"cluster_balancer_{variable}")
    return f"{scheme}://{f'[{host}]' if ':' in host else host}{'' if port == usual else f':{port}'}{route['path']}/"


def _find_address(variables: Mapping[str, Any], otherwise: str) -> str:
    first = str(read(variables, "cluster_balancer_addresses")[0])
    return otherwise if first in ("0.0.0.0", "::") else first  # noqa: S104 compared, not bound


def _find_machine_address(variables: Mapping[str, Any], machine: str) -> str:
    """Prefer ansible_host, which is public in a cloud. A name without a domain may be an alias that only ssh knows."""
    address, own = str(variables.get("ansible_host", machine)), variables.get("cluster_address")
    if "." in address or ":" in address or not own:
        return address
    return str(own if isinstance(own, str) else own[0])


def describe_routes(hostvars: Any, groups: Groups, healthy: Mapping[str, list[str]]) -> dict[str, dict[str, Any]]:
    """Return each route's address, job and healthy instances. A route that no balancer reported has None as its instances."""
    found, public = {}, list_public(hostvars, groups)
    for route in cluster_routes(hostvars, groups):
        variables = hostvars[balancer := (public or groups[GROUP])[0]]
        host = route["host"]
        if host == ANY_HOST:
            host = _find_address(variables, _find_machine_address(variables, balancer))
        listener = balancer if len(public) == len(groups[GROUP]) else LOOPBACK
        address = f"tcp://{listener}:{route['listen']}" if route["listen"] else _compose_url(route, variables, host)
        found[route["name"]] = {"address": address, "job": route["job"], "instances": healthy.get(route["name"])}
    return found


def describe_tcp_access(hostvars: Any, groups: Groups) -> list[str]:
    """The filter _describe_tcp_access: return the audit's remark on each TCP route."""
    balancers = list_public(hostvars, groups) or [LOOPBACK]
    return [
        f"{', '.join(balancers)}: {' and '.join(['every task and user on the machines of the cluster', *route['networks']])} "
        f"can reach {route['job']} on port {route['listen']}, without encryption (the route {route['name']})"
        for route in cluster_routes(hostvars, groups)
        if route["listen"]
    ]


def _describe_responses(route: Mapping[str, Any]) -> tuple[str, str]:
    """Return the share of errors, and the response time."""
    if route["address"].startswith("tcp:"):
        return "-", "-"
    if not (responses := route["responses"]):
        return "unknown", "unknown"
    if not (count := responses["count"]):
        return "no responses", "-"
    limit = responses["median_ms"]
    return f"{100 * responses['errors'] / count:.3g}% of {count}", f"up to {limit} ms" if limit else "over 10 s"


def tabulate_routes(routes: Mapping[str, Mapping[str, Any]]) -> list[tuple[str, ...]]:
    def count(instances: list[str] | None) -> str:
        if not instances:
            return "unknown" if instances is None else "none"
        return f"{len(instances)}: {', '.join(instances[:FEW])}{', …' if instances[FEW:] else ''}"

    return [
        (name, route["address"], route["job"], *_describe_responses(route), count(route["instances"]))
        for name, route in routes.items()
    ]


def list_targets(hostvars: Any, groups: Groups, healthy: Mapping[str, list[str]]) -> list[str]:
    """Return the arguments of playbooks/plays/files/send_requests.py: each route for HTTP that has instances, on each balancer."""
    return [
        f"{_compose_url(route, hostvars[host], _find_address(hostvars[host], host))} {route['host'].replace(ANY_HOST, host)}"
        for route in cluster_routes(hostvars, groups)
        if healthy.get(route["name"]) and route["protocol"] == "http"
        for host in list_public(hostvars, groups)
    ]
