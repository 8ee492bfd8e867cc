#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: job_directories_info
version_added: 1.2.0
short_description: (internal) Find the directories of job roles that have files
description:
  - Runs on an agent before its drain.
options:
  paths:
    description: The directories. They need not exist.
    type: list
    elements: str
    required: true
extends_documentation_fragment:
  - aurora.cluster.common
"""

EXAMPLES = r"""
- name: Find the directories of job roles that have files
  aurora.cluster.job_directories_info:
    paths: [/srv/shop]
"""

RETURN = r"""
used:
  description: The directories that are not empty.
  returned: success
  type: list
  elements: str
local:
  description: Those of RV(used) that could be read, and are not on a shared file system such as NFS.
  returned: success
  type: list
  elements: str
  version_added: 3.0.0
"""

import os

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.aurora.cluster.plugins.module_utils._crash_reports import reported
from ansible_collections.aurora.cluster.plugins.module_utils._job_roles import has_files
from ansible_collections.aurora.cluster.plugins.module_utils._mounts import table

SHARED = ("nfs", "cifs", "smb", "ceph", "lustre", "gfs2", "ocfs2", "gpfs", "beegfs", "afs", "9p", "virtiofs", "fuse.")


def is_seen_locally(path: str) -> bool:
    try:
        os.scandir(path).close()
    except OSError:
        return False
    mounts = table.read_mounts()
    point = table.find_mount_point(os.path.realpath(path), mounts)
    return not any(mount.file_system.startswith(SHARED) for mount in mounts if mount.point == point)


@reported
def main() -> None:
    module = AnsibleModule(
        argument_spec={"paths": {"type": "list", "elements": "str", "required": True}}, supports_check_mode=True
    )
    used = [path for path in module.params["paths"] if has_files(path)]
    module.exit_json(changed=False, used=used, local=[path for path in used if is_seen_locally(path)])


if __name__ == "__main__":
    main()
