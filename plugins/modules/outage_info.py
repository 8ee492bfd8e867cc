#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: outage_info
version_added: 1.2.0
short_description: (internal) Read a machine's own view of an outage
description:
  - Tries to connect to members of the cluster, and reads the last error of units on this machine. It changes nothing.
options:
  members:
    description:
      - The members to connect to, as returned by the filter P(aurora.cluster.cluster_members#filter).
      - A member may have C(peer_ports). These ports are tried too, and may refuse the connection.
    type: dict
    required: true
  units:
    description: The units whose journals are read.
    type: list
    elements: str
    default: []
extends_documentation_fragment:
  - aurora.cluster.common
"""

EXAMPLES = r"""
- name: Find out why ZooKeeper does not serve
  aurora.cluster.outage_info:
    members: "{{ groups | aurora.cluster.cluster_members(hostvars) }}"
    units: [zookeeper.service]
"""

RETURN = r"""
connections:
  description: Why each connection failed, by host and component. Empty for a connection that was made.
  returned: always
  type: dict
errors:
  description: For each unit, the C(line) with its last error, and whether its state is C(unreadable). Also its C(last_lines) and C(restarts).
  returned: always
  type: dict
unresolved:
  description: The members whose names the machine cannot resolve.
  returned: always
  type: list
  elements: str
  version_added: 1.3.0
unreached:
  description: The members whose machines have neither accepted nor refused a connection.
  returned: always
  type: list
  elements: str
  version_added: 1.4.0
"""

import socket
from concurrent.futures import ThreadPoolExecutor
from typing import NamedTuple

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.aurora.cluster.plugins.module_utils._crash_reports import reported
from ansible_collections.aurora.cluster.plugins.module_utils._look.cluster_health import AT_ONCE
from ansible_collections.aurora.cluster.plugins.module_utils._look.last_error import read_last_error, read_traces

TIMEOUT = 4  # seconds; enough for three attempts of TCP


class Failure(NamedTuple):
    words: str
    error: OSError


def try_connection(host: str, ports: list[int]) -> Failure | None:
    """Return why none of a member's ports takes a connection, or None."""
    failure = None
    for port in ports:
        try:
            socket.create_connection((host, port), TIMEOUT).close()
        except socket.gaierror as error:
            return Failure(f"{host}:{port}: cannot resolve the name: {error.strerror}", error)
        except OSError as error:
            failure = Failure(f"{host}:{port}: {error.strerror or error}", error)
        else:
            return None
    return failure


def try_member(host: str, ports: list[int], peer_ports: list[int]) -> Failure | None:
    """Return why a member is out of reach, or None. Only a leader listens on ZooKeeper's peer port."""
    if failure := try_connection(host, ports):
        return failure
    for port in peer_ports:
        failure = try_connection(host, [port])
        if failure and not isinstance(failure.error, ConnectionRefusedError):
            return failure
    return None


@reported
def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "members": {"type": "dict", "required": True},
            "units": {"type": "list", "elements": "str", "default": []},
        },
        supports_check_mode=True,
    )
    # Before the connections, which daemons may log as errors.
    run = module.run_command
    errors = {unit: {**read_last_error(run, unit), **read_traces(run, unit)} for unit in module.params["units"]}
    attempts = {}
    with ThreadPoolExecutor(AT_ONCE) as pool:
        for component, members in module.params["members"].items():
            for member in members:
                host = member["host"]
                attempts[host, component] = pool.submit(try_member, host, member["ports"], member.get("peer_ports", []))
    connections: dict[str, dict[str, str]] = {}
    resolved, reached = set(), set()
    for (host, component), attempt in attempts.items():
        failure = attempt.result()
        connections.setdefault(host, {})[component] = failure.words if failure else ""
        if not failure or not isinstance(failure.error, socket.gaierror):
            resolved.add(host)
        if not failure or isinstance(failure.error, ConnectionRefusedError):
            reached.add(host)
    unresolved = [host for host in connections if host not in resolved]
    unreached = [host for host in connections if host not in reached]
    module.exit_json(changed=False, connections=connections, errors=errors, unresolved=unresolved, unreached=unreached)


if __name__ == "__main__":
    main()
