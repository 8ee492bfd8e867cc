# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decide when a machine switches to ZooKeeper's TLS port, and tell whether that port works from here."""

from __future__ import annotations

import contextlib
import hashlib
import json
import re
import socket
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._look import znodes
from ansible_collections.aurora.cluster.plugins.module_utils._look.secret_marks import SETTINGS
from ansible_collections.aurora.cluster.plugins.module_utils._ownership import read_text

FRONT, FRONT_SETTINGS = "zookeeper-tls.service", "/etc/default/zookeeper-tls-cluster"
TIMEOUT, ANSWER = 5, 2  # seconds: for a handshake, and for the client port
Choice = dict[str, Any]  # what znodes.TLS_FILE holds: `servers` as host:port, and the TLS `ports` to try


def shake_hands(server: str, ports: list[int]) -> str:
    """Return why a server gives no verified handshake, or ""."""
    try:
        znodes.connect_tls(server.rpartition(":")[0], ports, TIMEOUT).close()
    except OSError as error:
        return str(error)
    return ""


def find_fault(server: str, ports: list[int]) -> str:
    """Return why only the TLS port fails, or "". A frozen machine still accepts connections, and a busy one gets a second try."""
    host, _colon, port = server.rpartition(":")
    if shake_hands(server, ports):
        with contextlib.suppress(OSError), socket.create_connection((host, int(port)), ANSWER) as connection:
            connection.sendall(b"srvr")
            return shake_hands(server, ports) if connection.recv(1) else ""
    return ""


def find_failures(choice: Choice, ask: Callable[[str, list[int]], str] = shake_hands) -> dict[str, str]:
    """Ask all servers together, and return host -> error."""
    servers = choice["servers"] if choice["ports"] else []
    with ThreadPoolExecutor(max_workers=len(servers) + 1) as pool:
        errors = pool.map(lambda server: ask(server, choice["ports"]), servers)
        return {server.rpartition(":")[0]: error for server, error in zip(servers, errors, strict=True) if error}


def read_choice() -> Choice:
    """A damaged file counts as none here, so that a run replaces it."""
    try:
        return znodes.read_tls_file()
    except OSError:
        return {"ports": [], "servers": []}


def describe_machine(with_faults: bool) -> dict[str, Any]:
    """Return the result `zookeeper_tls` of machine_info."""
    served, choice = re.search(r'^TLS_PORT="(\d+)"', read_text(FRONT_SETTINGS), re.MULTILINE), read_choice()
    faults = find_failures(choice, find_fault) if with_faults else {}
    return {"served": int(served[1]) if served else 0, "ports": choice["ports"], "faults": faults}


def keep_ports(file: dict[str, Any]) -> dict[str, Any]:
    """Return the wanted file. If it announces a new port, the machine keeps its own too, because an earlier change may be unfinished."""
    wanted = json.loads(file["content"])
    if len(wanted["ports"]) < 2:
        return file
    content = json.dumps({**wanted, "ports": [*dict.fromkeys(wanted["ports"] + read_choice()["ports"])]})
    return {**file, "content": content, "sha256": hashlib.sha256(content.encode()).hexdigest()}


def judge_switch(wanted: Choice, at_once: bool) -> tuple[bool, str]:
    """Return whether the machine takes the wanted choice now, and a warning or "".

    A machine that keeps its ports need not wait, as when a server joins. at_once: it is new, in a cluster that has switched.
    """
    ports = read_choice()["ports"]
    if (ports and set(ports) <= set(wanted["ports"])) or not (failures := find_failures(wanted)):
        return True, ""
    failed = f"No TLS handshake with ZooKeeper at {'; '.join(failures.values())}."
    remedy = f"Open port {wanted['ports'][0]} (zookeeper_tls_port) between the machines"
    if at_once:
        return True, f"{failed} New machines use only TLS, as the cluster does. {remedy}, and start all servers."
    waits = "keep their former TLS port" if ports else "still log in without TLS"
    return False, f"{failed} So machines {waits}. {remedy}, and run aurora.cluster.site for all machines."


def audit_logins(wanted: Choice) -> tuple[list[str], list[str]]:
    """Return the problems and the remarks on how this machine's logins reach ZooKeeper."""
    plain = "logins go to ZooKeeper without TLS"
    if not wanted["ports"]:
        return [], [f"{plain}, because {wanted['reason']}"]
    choice = read_choice()
    master, scheduler = (read_text(SETTINGS[name]) for name in ("mesos_master", "aurora_scheduler"))
    need_tunnel = [text for text in (master, scheduler if "\nAURORA_ADMIN_PAGES=" in scheduler else "") if text]
    if not choice["ports"] or any("\nZOOKEEPER_TUNNEL=" not in text for text in need_tunnel):
        return [f"{plain}. Open port {wanted['ports'][0]} between the machines, and run aurora.cluster.site"], []
    return [f"no TLS handshake with ZooKeeper at {error}" for error in find_failures(choice).values()], []
