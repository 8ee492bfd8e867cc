#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: aurora_backup
version_added: 0.4.0
short_description: (internal) Trigger a backup on an Aurora scheduler
description:
  - The scheduler writes a file C(scheduler-backup-DATE) into its backup directory, as it does every hour.
  - In a secured cluster, the module has to run as root, because only root can read the credentials in C(/etc/aurora-cluster/credentials.json).
options:
  host:
    description: The host name that peers use to reach the leading scheduler.
    type: str
    required: true
  port:
    description: Its HTTP port.
    type: int
    required: true
extends_documentation_fragment:
  - aurora.cluster.common
attributes:
  check_mode:
    details: In check mode, no backup is written.
"""

EXAMPLES = r"""
- name: Trigger a backup on the leading scheduler
  aurora.cluster.aurora_backup:
    host: scheduler1
    port: 8081
  become: true
"""

RETURN = r""" # """

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.aurora.cluster.plugins.module_utils import _leader as leader
from ansible_collections.aurora.cluster.plugins.module_utils._crash_reports import reported


@reported
def main() -> None:
    module = AnsibleModule(
        argument_spec={"host": {"type": "str", "required": True}, "port": {"type": "int", "required": True}},
        supports_check_mode=True,
    )
    try:
        if not module.check_mode:
            leader.ask(module.params["host"], module.params["port"], "performBackup", {})
    except (leader.Absent, leader.Declined, OSError) as error:
        module.fail_json(msg=f"Failed to create a scheduler backup: {error}")
    module.exit_json(changed=True)


if __name__ == "__main__":
    main()
