#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: component_service
version_added: 2.0.0
short_description: (internal) Enable and start the systemd units of a component
description:
  - In one call, it flushes the links that start the units at boot, lets systemd read the units' files, and starts the units in order.
  - If a unit fails, the other units are still started.
options:
  units:
    description: The units.
    type: list
    elements: str
    required: true
  restart:
    description: Whether to restart running units.
    type: bool
    default: false
  reloading:
    description: The units that are reloaded instead.
    type: list
    elements: str
    default: []
extends_documentation_fragment:
  - aurora.cluster.common
"""

EXAMPLES = r"""
- name: Start the Mesos agent and the Thermos observer
  aurora.cluster.component_service:
    units: [mesos-agent.service, thermos.service]
"""

RETURN = r"""
were_down:
  description: Whether all units were down, so that each has now read its settings.
  returned: success
  type: bool
"""

import glob
import os

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.aurora.cluster.plugins.module_utils._components import HELPERS
from ansible_collections.aurora.cluster.plugins.module_utils._crash_reports import reported

UNITS = "/etc/systemd/system"


def is_enabled(module: AnsibleModule, unit: str) -> bool:
    status, state, _errors = module.run_command(["systemctl", "is-enabled", unit])
    return status == 0 and state.strip() != "enabled-runtime"


def is_unloadable(module: AnsibleModule, unit: str) -> bool:
    shown = module.run_command(["systemctl", "show", "--property=LoadState", unit])[1]
    return shown.strip() in ("LoadState=bad-setting", "LoadState=error")


def choose_verb(module: AnsibleModule, unit: str, state: str) -> str:
    if state not in ("active", "activating"):
        return "start"
    if module.params["restart"]:
        # systemd refuses to reload a unit that waits for its next attempt.
        return "reload" if unit in module.params["reloading"] and state == "active" else "restart"
    return ""


@reported
def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "units": {"type": "list", "elements": "str", "required": True},
            "restart": {"type": "bool", "default": False},
            "reloading": {"type": "list", "elements": "str", "default": []},
        },
        supports_check_mode=True,
    )
    failures = []

    def change(*words: str) -> bool:
        status, _output, errors = (0, "", "") if module.check_mode else module.run_command([*words])
        if status:
            failures.append(f"`{' '.join(words)}` failed: {errors.strip()}")
        return status == 0

    # A restart writes no unit, and an earlier release had no helpers.
    units = [unit for unit in module.params["units"] if unit not in HELPERS or os.path.exists(f"{UNITS}/{unit}")]
    disabled = [unit for unit in units if not is_enabled(module, unit)]
    for unit in disabled:
        change("systemctl", "enable", "--no-reload", unit)
    if disabled:
        change("sync", UNITS, *glob.glob(f"{UNITS}/*.wants"))
    if not change("systemctl", "daemon-reload"):
        module.fail_json(msg=" ".join(failures))
    changed, were_down = bool(disabled), True
    for unit in units:
        state = module.run_command(["systemctl", "is-active", unit])[1].strip()
        were_down &= state in ("inactive", "failed")
        if verb := choose_verb(module, unit, state):
            change("systemctl", verb, unit)
            changed = True
        elif not module.check_mode and is_unloadable(module, unit):
            failures.append(f"{unit} runs, but systemd cannot load its files. See `systemctl status {unit}`.")
    if failures:
        module.fail_json(msg=" ".join(failures), changed=changed)
    module.exit_json(changed=changed, were_down=were_down)


if __name__ == "__main__":
    main()
