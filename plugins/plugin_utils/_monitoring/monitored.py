# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What Prometheus asks for figures, and on which machine it runs."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS
from ansible_collections.aurora.cluster.plugins.plugin_utils._balancing.routes import is_local
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.endpoints import (
    Groups,
    find_wanted_proxy_port,
    setting,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.groups import has_observer
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.reader import read
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan.hosts_files import MACHINE, raw

BALANCER = "cluster_balancer"
USAGE = "task_usage"
# Port variable -> component label and path of the metrics about single jobs. As targets of their own, they delay no daemon's metrics.
JOB_PAGES = {"aurora_scheduler_http_port": ("aurora_jobs", "/api"), "mesos_slave_observer_port": (USAGE, "/j/usage")}
UNITS = frozenset(COMPONENTS["cluster_monitoring"].ports.values())
PROMETHEUS = COMPONENTS["cluster_monitoring"].ports["cluster_monitoring_port"]


def _pages(groups: Groups, hostvars: Any, tls: bool) -> Iterator[tuple[str, str, str, str]]:
    """Return component, host, port and URL of each page with figures."""
    for name, component in COMPONENTS.items():
        for host in groups.get(name, []):
            for variable, path in component.metrics.items():
                if variable == "mesos_slave_observer_port" and not has_observer(hostvars[host], groups):
                    continue
                port = setting(hostvars, groups, variable, host)
                scheme = "https" if tls and component.speaks_tls else "http"
                url = f"{scheme}://{host}:{port}{path}" if path.startswith("/") else f"telnet://{host}:{port}"
                yield name, host, str(port), url
                if variable in JOB_PAGES:
                    label, page = JOB_PAGES[variable]
                    # The scheduler's API needs the login, and its own port has no TLS.
                    if tls and name == "aurora_scheduler" and (proxy_port := find_wanted_proxy_port(hostvars, host)):
                        scheme, port = "https", proxy_port
                    yield label, host, str(port), f"{scheme}://{host}:{port}{page}"


def targets(groups: Groups, hostvars: Any, machine: str, tls: bool) -> list[dict[str, object]]:
    """Return what Prometheus asks, in the form of its file_sd_configs: the exporter for each daemon, and each machine for its own figures."""
    exporter = f"127.0.0.1:{setting(hostvars, groups, 'cluster_monitoring_exporter_port', machine)}"
    pages = list(_pages(groups, hostvars, tls))
    pages += [
        ("certificates", host, port, f"http://{host}:{port}/certificate")
        for component, host, port, _url in pages
        if component == BALANCER
        and read(hostvars[host], "cluster_balancer_certificates")
        and not is_local(hostvars[host])
    ]
    daemons: list[dict[str, object]] = [
        {
            "targets": [exporter],
            "labels": {
                "__metrics_path__": "/",
                "__param_target": url,
                "component": component,
                "instance": f"{host}:{port}",
                "machine": host,
            },
        }
        for component, host, port, url in pages
        if component != BALANCER
    ]
    # HAProxy speaks Prometheus' format itself. The metrics of its single servers would change with every task.
    daemons += [
        {"targets": [f"{host}:{port}"], "labels": {"__param_scope": "backend", "component": component, "machine": host}}
        for component, host, port, _url in pages
        if component == BALANCER
    ]
    machines: list[dict[str, object]] = [
        {
            "targets": [f"{host}:{setting(hostvars, groups, 'cluster_monitoring_machine_port', host)}"],
            "labels": {"component": "machine", "machine": host},
        }
        for host in groups.get("aurora_cluster", [])
    ]
    return daemons + machines


def without_agents(
    watched: list[dict[str, Any]], removed: list[str], groups: Groups, local: Iterable[str] = ()
) -> list[dict[str, Any]]:
    """Return the targets without the removed agents. A machine that has another component keeps its node exporter's target.

    local: those of them that have a local balancer, which is removed too.
    """
    gone = {(name, host) for name in ("mesos_slave", USAGE) for host in removed} | {(BALANCER, host) for host in local}
    staying = {host for name in COMPONENTS for host in groups.get(name, []) if (name, host) not in gone}
    gone |= {("machine", host) for host in removed if host not in staying}
    return [group for group in watched if (group["labels"]["component"], group["labels"]["machine"]) not in gone]


def testing_alerts(hostvars: Any, groups: Groups) -> list[str]:
    """Return the monitoring machines that send a test alert."""
    hosts = groups.get("cluster_monitoring", [])
    return [host for host in hosts if host in hostvars and read(hostvars[host], "cluster_monitoring_test_alert")]


def monitored_on(hostvars: Any, groups: Mapping[str, list[str]]) -> list[str]:
    """Return the machines that were seen to have the monitoring, whatever the inventory says."""
    found = []
    for host in groups.get("aurora_cluster", []):
        # Not the host's facts: a fact cache keeps the monitoring's facts after its removal.
        answer = raw(hostvars, host).get(MACHINE) or {}
        facts = answer.get("ansible_facts", {})
        seen = [look["units"] for name, look in facts.items() if name.startswith("aurora_cluster_") and look]
        # Before a cluster has its secrets, preflight sees only which units listen.
        listening = answer.get("listening") or []
        seen += [[PROMETHEUS] for entry in listening if entry["unit"] == PROMETHEUS]
        if any(UNITS & {*units} for units in seen):
            found.append(host)
    return found
