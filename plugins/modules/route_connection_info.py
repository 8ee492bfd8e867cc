#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: route_connection_info
version_added: 2.0.0
short_description: (internal) List the TCP routes of this machine's balancer that other machines are connected to
description:
  - Asks the kernel, which also knows the connections that an old worker of HAProxy still holds after a reload.
extends_documentation_fragment:
  - aurora.cluster.common
"""

EXAMPLES = r"""
- name: Find the connections from other machines to the TCP routes
  aurora.cluster.route_connection_info:
"""

RETURN = r"""
routes:
  description: Each such route, with the addresses of its clients.
  returned: success
  type: list
  elements: str
  sample: ["redis (from 10.0.0.4, 10.0.0.5)"]
"""

from pathlib import Path

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.aurora.cluster.plugins.module_utils._agents.connections import describe_connected_routes
from ansible_collections.aurora.cluster.plugins.module_utils._crash_reports import reported

CONFIG = "/var/lib/aurora-cluster-balancer/haproxy.cfg"  # the copy that HAProxy has loaded


@reported
def main() -> None:
    module = AnsibleModule(argument_spec={}, supports_check_mode=True)
    config = Path(CONFIG).read_text(encoding="utf-8") if Path(CONFIG).exists() else ""
    tables = [path.read_text(encoding="ascii") for path in Path("/proc/net").glob("tcp*")]
    module.exit_json(changed=False, routes=describe_connected_routes(config, tables))


if __name__ == "__main__":
    main()
