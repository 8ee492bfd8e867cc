# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check the routes and certificates of the load balancers."""

from __future__ import annotations

import contextlib
import datetime
import ipaddress
import json
import re
from collections.abc import Iterator, Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.plugin_utils._balancing import balancer
from ansible_collections.aurora.cluster.plugins.plugin_utils._balancing import routes as balancing_routes
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.groups import FOREIGN_ZOOKEEPER
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.reader import InvalidValueError, read
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.problems import Problems

CERTIFICATES = balancer.CERTIFICATES
# Lines that HAProxy accepts, but that fail for the instances which the watcher adds later -> the remedy.
STATIC_LINES = {
    r"balance\s+static-rr": "use balance roundrobin",
    r"hash-type\s+map-based": "use hash-type consistent",
    r"default-server": "remove the line",
}


def _check_certificates(variables: Mapping[str, Any], loader: Any, expired: list[str]) -> Iterator[str]:
    given, names = read(variables, CERTIFICATES), set()
    if read(variables, "cluster_balancer_redirect") and not given:
        yield f"cluster_balancer_redirect is true, but HTTPS is off: set {CERTIFICATES}"
    for written, source in given.items():
        try:
            name = balancer.normalize_name(written)
            if name in names:
                raise ValueError(f"this is another spelling of {name}: remove one of them")
            names.add(name)
            if source != balancer.AUTHORITY:
                end = balancer.load_certificate(name, source, loader)[1]
                if end < datetime.datetime.now(datetime.UTC):
                    expired.append(f"{CERTIFICATES}: {written}: the certificate expired on {end:%F}: renew it")
        except ValueError as error:
            yield f"{CERTIFICATES}: {written}: {error}"


def _check_addresses(variables: Mapping[str, Any]) -> Iterator[str]:
    addresses = read(variables, "cluster_balancer_addresses")
    if not addresses:
        yield "cluster_balancer_addresses is empty: specify at least one address, such as 0.0.0.0"
    for address in addresses:
        try:
            ipaddress.ip_address(address)
        except ValueError:
            yield f"cluster_balancer_addresses: {address} is not an IP address: use 0.0.0.0, '::' or an address of the machine"


def _check_proxies(variables: Mapping[str, Any]) -> Iterator[str]:
    for network in read(variables, "cluster_balancer_proxy_cidrs"):
        try:
            ipaddress.ip_network(network, strict=False)
        except ValueError:
            yield f"cluster_balancer_proxy_cidrs: {network} is not an IP address or a network, such as 10.0.0.0/24"


def _check_backend_lines(variables: Mapping[str, Any]) -> Iterator[str]:
    lines = "\n".join(read(variables, "cluster_balancer_backend_lines"))
    for form, remedy in STATIC_LINES.items():
        if found := re.search(rf"^\s*({form})\b", lines, re.MULTILINE):
            yield f"cluster_balancer_backend_lines: HAProxy does not support {found[1]} for instances that start later: {remedy}"


def check_own_addresses(variables: Mapping[str, Any], own: list[str] | None, host: str, warnings: Problems) -> None:
    """Only warn of an address that the machine lacks, because it may be a floating address."""
    if balancing_routes.is_local(variables):
        return
    with contextlib.suppress(InvalidValueError, ValueError):  # the checks of the inventory report it
        for address in map(ipaddress.ip_address, read(variables, "cluster_balancer_addresses")):
            if own and not address.is_unspecified and not any(address in ipaddress.ip_network(entry) for entry in own):
                warnings.add(
                    f"cluster_balancer_addresses: {address} is not assigned to any interface, so it gets no requests now: "
                    "correct it, unless it is a floating address",
                    host,
                )


def _check_announcing(variables: Mapping[str, Any]) -> Iterator[str]:
    where = "aurora_scheduler_options: thermos_executor_flags"
    try:
        flags = balancing_routes.read_executor_flags(variables.get("aurora_scheduler_options"))
    except ValueError as error:
        yield f"{where} cannot be split into flags ({error}): correct its quotes"
        return
    if flags is not None and (not flags or flags.get("announcer-ensemble") == ""):
        yield f"{where} turns announcing off, so the load balancer would find no instance: add --announcer-ensemble=HOST:PORT"


def _check_public_routes(variables: Mapping[str, Any]) -> Iterator[str]:
    """Only for a cluster whose balancers are all local."""
    with contextlib.suppress(InvalidValueError):
        routes, _problems = balancing_routes.parse_routes(read(variables, balancing_routes.ROUTES))
        if names := [route["name"] for route in routes if route["networks"] or not route["listen"]]:
            yield (
                f"{balancing_routes.LOCAL} is true on every balancer, so no client can reach these routes: {', '.join(names)}. "
                "Set it to false on the machines that get requests"
            )


def check_balancers(
    hosts: Mapping[str, Any], groups: balancing_routes.Groups, loader: Any, problems: Problems, warnings: Problems
) -> None:
    balancers = groups.get(balancing_routes.GROUP, [])
    versions = set()
    for host in balancers:
        expired: list[str] = []
        with contextlib.suppress(InvalidValueError):  # the check of values reports it
            routes, found = balancing_routes.parse_routes(read(hosts[host], balancing_routes.ROUTES))
            versions.add(json.dumps(routes))
            found += _check_certificates(hosts[host], loader, expired)
            for check in (_check_addresses, _check_proxies, _check_backend_lines):
                found += check(hosts[host])
            for text in found:
                problems.add(text, host)
        # An expired certificate must not block the repair of anything else.
        for text in expired:
            warnings.add(text, host)
    if len(versions) > 1:
        problems.add(
            f"group {balancing_routes.GROUP}: members disagree on {balancing_routes.ROUTES}: set one value for the whole group"
        )
    has_public = not all(balancing_routes.is_local(hosts[host]) for host in balancers)
    for text in _check_public_routes(hosts[balancers[0]]) if balancers and not has_public else ():
        problems.add(text)
    if has_public and balancing_routes.list_tcp_routes(hosts[balancers[0]]):
        for host in groups.get("aurora_cluster", []):
            if host in hosts and not balancing_routes.list_addresses(host, hosts[host]):
                problems.add(
                    f"no IP address is configured, but a TCP route in {balancing_routes.ROUTES} admits machines by their addresses: set cluster_address",
                    host,
                )
    has_ensemble = groups.get("zookeeper") or groups.get("aurora_scheduler")
    if balancers and not has_ensemble and not any(FOREIGN_ZOOKEEPER in variables for variables in hosts.values()):
        problems.add(
            f"group {balancing_routes.GROUP} needs ZooKeeper: add a host to the group zookeeper, or set {FOREIGN_ZOOKEEPER}"
        )
    for host in groups.get("aurora_scheduler", []) if balancers else []:
        for text in _check_announcing(hosts[host]):
            problems.add(text, host)
