#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: aurora_run_records
version_added: 3.0.0
short_description: (internal) Read the records of one-off jobs in ZooKeeper, or add newer ones
description:
  - In a secured cluster it logs in as Aurora, with the machine's password in C(/etc/aurora-cluster/credentials.json).
options:
  servers:
    description: The ZooKeeper servers, as V(host:port,host:port). The first server that answers is used.
    type: str
    required: true
  path:
    description: The parent node of the records.
    type: str
    required: true
  add:
    description: Records by job. Each is written unless ZooKeeper has a newer one.
    type: dict
extends_documentation_fragment:
  - aurora.cluster.common
attributes:
  check_mode:
    details: In check mode, the module only reads.
"""

EXAMPLES = r"""
- name: Read the records
  aurora.cluster.aurora_run_records:
    servers: zk1:2181,zk2:2181,zk3:2181
    path: /aurora/scheduler@runs
"""

RETURN = r"""
records:
  description: The records by job.
  returned: without O(add)
  type: dict
"""

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.aurora.cluster.plugins.module_utils._crash_reports import reported
from ansible_collections.aurora.cluster.plugins.module_utils._jobs.run_records import add_records, read_records
from ansible_collections.aurora.cluster.plugins.module_utils._look import znodes
from ansible_collections.aurora.cluster.plugins.module_utils._look.fetch import credentials


@reported
def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "servers": {"type": "str", "required": True},
            "path": {"type": "str", "required": True},
            "add": {"type": "dict"},
        },
        supports_check_mode=True,
    )
    path, added = module.params["path"], module.params["add"]
    password = credentials().get("zookeeper", {}).get("aurora")
    login = f"aurora:{password}" if password else ""
    try:
        with znodes.connect(module.params["servers"], (login,) if login else ()) as session:
            if added is None or module.check_mode:
                result: dict[str, object] = {"records": read_records(session, path)}
            else:
                result = {"changed": add_records(session, path, added, login)}
    except OSError as error:
        module.fail_json(msg=f"Cannot use the records of one-off jobs in {path}: {error}")
    module.exit_json(**result)


if __name__ == "__main__":
    main()
