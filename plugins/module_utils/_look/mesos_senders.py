# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The audit's checks of who may send to a replicated log, or add resources to an agent. Each returns the problems and the remarks."""

from __future__ import annotations

import http.client
import os
from collections.abc import Callable

from ansible_collections.aurora.cluster.plugins.module_utils._look import formats, look, scheduler_program
from ansible_collections.aurora.cluster.plugins.module_utils._look.fetch import credentials
from ansible_collections.aurora.cluster.plugins.module_utils._look.log_members import read_log_members
from ansible_collections.aurora.cluster.plugins.module_utils._look.upstream import read_upstream_settings
from ansible_collections.aurora.cluster.plugins.module_utils._ownership import read_text

Findings = tuple[list[str], list[str]]
Ask = Callable[[int, str, "bytes | None"], int]  # port, path and body -> the status without a login, or 0
MASTER, AGENT = "/etc/default/mesos-master-cluster", "/etc/default/mesos-agent-cluster"
ADDRESS_CHECK = "LIBPROCESS_REQUIRE_PEER_ADDRESS_IP_MATCH"
CLIENT_CHECK = "LIBPROCESS_SSL_REQUIRE_CLIENT_CERT"
SERVER_CHECK = "LIBPROCESS_SSL_VERIFY_SERVER_CERT"
ON = ("true", "1")


def read_environment(path: str) -> dict[str, str]:
    return formats.environment(read_text(path).encode(errors="surrogateescape"), 252)


def is_embedded(unit: str) -> bool:
    """Return whether a unit starts the embedded launcher. No other Mesos has these checks."""
    return os.path.realpath(scheduler_program.started_by(f"{look.UNITS}/{unit}")).endswith("/libexec/mesos/mesos")


def check_master_log(port: int) -> Findings:
    log, state = f"the replicated log of mesos_master on port {port}", read_log_members()
    if "admits" in state:
        return [], [f"{log} listens only to {', '.join(state['admits'].split())}"]
    is_open = f"{log} listens to anyone"
    if "open" in state:
        remedy = "Each master must resolve the names of all masters. A master with another address needs advertise_ip"
        return [f"{is_open}, because {state['open']}. {remedy}"], []
    if read_environment(MASTER).get(ADDRESS_CHECK, "").lower() not in ON:
        return [], [f"{is_open}, because {ADDRESS_CHECK} is off"]
    if not is_embedded("mesos-master.service"):
        return [], [f"{is_open}, because only the embedded Mesos checks its senders"]
    return [f"{is_open}. Run aurora.cluster.site"], []


def check_scheduler_log(ask: Ask) -> Findings:
    if not (settings := read_upstream_settings(ADDRESS_CHECK, CLIENT_CHECK, SERVER_CHECK)):
        return [], []
    port = int(settings["LIBPROCESS_PORT"] or 0)
    log = f"the replicated log of aurora_scheduler on port {port}"
    is_open = f"{log} listens to anyone"
    if not credentials().get("authority"):
        return [], [f"{is_open}, because the cluster has no TLS"]
    if settings[CLIENT_CHECK].lower() in ON:
        if ask(port, "/metrics/snapshot", None):
            return [f"{is_open}. Run aurora.cluster.site"], []
        return [], [f"{log} asks for a client certificate"]
    if settings[ADDRESS_CHECK].lower() not in ON:
        return [], [f"{is_open}, because {ADDRESS_CHECK} is off"]
    for name in (CLIENT_CHECK, SERVER_CHECK):
        if settings[name] and settings[name].lower() not in ON:
            return [], [f"{is_open}, because {name} is off"]
    if settings["AURORA_GUARD"]:  # a role that knows the check has left it out
        return [], [f"{is_open}, because a certificate lacks client use, or the inventory has no masters"]
    return [f"{is_open}. Run aurora.cluster.site"], []


def check_resource_providers(port: int, ask: Ask) -> Findings:
    """An empty call adds nothing. An agent that asks for no login rejects it as malformed, or says that it is not ready."""
    if ask(port, "/api/v1/resource_provider", b"{}") not in (http.client.BAD_REQUEST, http.client.SERVICE_UNAVAILABLE):
        return [], []
    is_open = f"mesos_slave on port {port} accepts resource providers without authentication"
    settings = read_environment(AGENT)
    if settings.get("MESOS_AUTHENTICATE_HTTP_READWRITE", "").lower() not in ON:
        return [], [f"{is_open}, because authenticate_http_readwrite is off"]
    if settings.get("MESOS_RESOURCE_PROVIDER_CONFIG_DIR"):
        return [], [f"{is_open}, because resource_provider_config_dir is set"]
    if not is_embedded("mesos-agent.service"):
        return [], [f"{is_open}, because only the embedded Mesos can refuse them"]
    return [f"{is_open}. Run aurora.cluster.site"], []


def check_senders(component: str, port: int, ask: Ask) -> Findings:
    if component == "mesos_master":
        return check_master_log(port)
    if component == "aurora_scheduler":
        return check_scheduler_log(ask)
    return check_resource_providers(port, ask) if component == "mesos_slave" else ([], [])
