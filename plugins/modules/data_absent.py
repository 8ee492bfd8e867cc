#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: data_absent
version_added: 1.0.0
short_description: (internal) Delete the data of a component
description:
  - Deletes the content of directories. A directory itself stays, because it may be a disk of its own or a link to a disk.
  - What is mounted inside a directory stays, with a warning.
  - Fails while a recorded mount of a directory is absent, because the data would stay.
options:
  directories:
    description: The directories that the plan has shown, from M(aurora.cluster.component_facts).
    type: list
    elements: path
    required: true
  keep:
    description: Paths that stay if they are inside a directory.
    type: list
    elements: path
    default: []
extends_documentation_fragment:
  - aurora.cluster.common
"""

EXAMPLES = r"""
- name: Delete the state of the agent
  aurora.cluster.data_absent:
    directories: [/var/lib/mesos/agent]
"""

RETURN = r"""
mounts:
  description: The mount points inside the directories, whose files were not deleted.
  returned: success
  type: list
  elements: str
  sample: [/var/lib/mesos/agent/shared]
"""

import platform

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.aurora.cluster.plugins.module_utils._crash_reports import reported
from ansible_collections.aurora.cluster.plugins.module_utils._data_directories import delete_data
from ansible_collections.aurora.cluster.plugins.module_utils._mounts.record import find_refusal


@reported
def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "directories": {"type": "list", "elements": "path", "required": True},
            "keep": {"type": "list", "elements": "path", "default": []},
        },
        supports_check_mode=True,
    )
    if refusal := find_refusal(module.params["directories"]):
        module.fail_json(msg=f"Cannot delete the data. {refusal}")
    changed = False
    mounts: list[str] = []
    for directory in module.params["directories"]:
        try:
            deleted, left = delete_data(directory, module.params["keep"], module.check_mode)
        except OSError as error:
            module.fail_json(
                msg=f"Cannot delete the data in {directory}: {error}. Remove the cause, and run the same command again."
            )
        changed, mounts = changed or deleted, mounts + left
    for mount in mounts:
        module.warn(
            f"{platform.node()}: the files in {mount} stay because it is a mount point. If you do not need them, delete them by hand."
        )
    module.exit_json(changed=changed, mounts=mounts)


if __name__ == "__main__":
    main()
