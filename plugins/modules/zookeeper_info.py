#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: zookeeper_info
author: The aurora.cluster authors (!UNKNOWN)
version_added: 0.1.0
short_description: (internal) Read the state of a ZooKeeper server
description:
  - Sends the four letter word C(srvr) and reads the answer. Since 3.5.3, it is the only such word that every server answers by default.
  - A server that runs but has no quorum answers without a mode. RV(mode) is then V(none).
  - The module does not fail if the server does not answer. After a timeout, RV(mode) is V(silent), and the server may still serve other clients.
    Otherwise RV(mode) is V(down). RV(message) has the reason.
options:
  host:
    description:
      - The server's name or address, seen from where the module runs.
      - V(localhost) means the server on the same machine, whatever address of the machine it listens on.
    type: str
    default: localhost
  port:
    description: The server's client port.
    type: int
    default: 2181
  timeout:
    description: Seconds to wait for the connection and for the answer.
    type: int
    default: 5
extends_documentation_fragment:
  - ansible.builtin.action_common_attributes
attributes:
  check_mode:
    support: full
  diff_mode:
    support: none
  platform:
    platforms: posix
"""

EXAMPLES = r"""
- name: Wait until the member serves
  aurora.cluster.zookeeper_info:
    port: 2181
  register: zookeeper
  until: zookeeper.mode in ['leader', 'follower', 'standalone']
  retries: 30
  delay: 2
"""

RETURN = r"""
mode:
  description: The server's mode, V(leader), V(follower), V(observer), V(standalone), V(none), V(silent) or V(down).
  returned: always
  type: str
version:
  description: The server's version. Empty if it is not known.
  returned: always
  type: str
  sample: 3.8.0
message:
  description: Why the server reported no mode. Empty if it did.
  returned: always
  type: str
"""

import re
import socket

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.aurora.cluster.plugins.module_utils._crash_reports import reported
from ansible_collections.aurora.cluster.plugins.module_utils._listening import listening


def parse(answer: str) -> dict[str, str]:
    """Turn the answer to srvr into mode, version and message."""
    mode = re.search(r"^Mode: *(\w+)", answer, re.MULTILINE)
    version = re.search(r"^Zookeeper version: *([\w.]+)", answer, re.MULTILINE)
    return {
        "mode": mode.group(1).lower() if mode else "none",
        "version": version.group(1) if version else "",
        "message": "" if mode else answer.strip() or "the server closed the connection without responding",
    }


def ask(host: str, port: int, timeout: float) -> dict[str, str]:
    """Return the parsed answer; a server that cannot be asked is silent or down, never an exception."""
    try:
        with socket.create_connection((host, port), timeout=timeout) as connection:
            connection.sendall(b"srvr")
            answer = b""
            while chunk := connection.recv(4096):
                answer += chunk
    except OSError as error:
        # Before Python 3.10 these are two classes.
        mode = "silent" if isinstance(error, (TimeoutError, socket.timeout)) else "down"
        return {"mode": mode, "version": "", "message": f"{host}:{port}: {error}"}
    return parse(answer.decode("utf-8", "replace"))


def here(port: int) -> str:
    """Return the address at which this machine listens on a port; localhost where that is any, or none."""
    addresses = [entry["address"] for entry in listening() if entry["port"] == port]
    return "localhost" if not addresses or {"0.0.0.0", "::"} & {*addresses} else addresses[0]  # noqa: S104 compared, not bound


@reported
def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "host": {"type": "str", "default": "localhost"},
            "port": {"type": "int", "default": 2181},
            "timeout": {"type": "int", "default": 5},
        },
        supports_check_mode=True,
    )
    host, port, timeout = (module.params[name] for name in ("host", "port", "timeout"))
    module.exit_json(changed=False, **ask(here(port) if host == "localhost" else host, port, timeout))


if __name__ == "__main__":
    main()
