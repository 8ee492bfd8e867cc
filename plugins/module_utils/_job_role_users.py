# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Give an agent the users and directories of its job roles.

The module component_files calls this before it writes the roles' secrets, which belong to these users. A module of its own would cost another round trip.
"""

from __future__ import annotations

import pwd

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.aurora.cluster.plugins.module_utils import _job_roles
from ansible_collections.aurora.cluster.plugins.module_utils._paths import bring, delete


def prepare_job_roles(module: AnsibleModule, roles: dict, files: dict) -> dict[str, str]:
    """Create missing users and directories, and delete what removed roles have left. Return user or path -> its new state."""
    if conflicts := _job_roles.find_conflicts(roles) + _job_roles.find_obstacles(module.run_command, files):
        module.fail_json(msg=" ".join(conflicts), written=[])
    users, directories = _job_roles.find_new_users(roles), _job_roles.find_new_directories(roles)
    try:
        for name in [] if module.check_mode else users:
            _job_roles.create_user(module.run_command, name, roles[name]["uid"])
        for path, name in {} if module.check_mode else directories.items():
            bring(module, path, {"owner": name, "group": str(pwd.getpwnam(name).pw_gid), "mode": "0700"}, "missing")
        stale = delete(module, _job_roles.find_stale(roles, files)[::-1])
    except OSError as error:
        module.fail_json(msg=f"aurora_cluster_job_roles: {error}", written=[])
    created = [*(f"user {name}" for name in users), *directories]
    return {**dict.fromkeys(created, "created"), **dict.fromkeys(stale, "removed")}
