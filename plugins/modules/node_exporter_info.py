#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: node_exporter_info
version_added: 1.0.0
short_description: (internal) Find out whether a machine serves its metrics, and what is left to do
description:
  - Requests the metrics as Prometheus does. The collection configures only a node exporter that it has installed itself.
  - Warns if the file system of a data directory has no metrics.
options:
  host:
    description: The name by which Prometheus reaches this machine.
    type: str
    required: true
  port:
    description: The port that Prometheus queries.
    type: int
    required: true
  directories:
    description: The data directories on this machine.
    type: list
    elements: path
    default: []
  timeout:
    description: If set, wait this many seconds for the metrics, and fail without them.
    type: int
extends_documentation_fragment:
  - aurora.cluster.common
"""

EXAMPLES = r"""
- name: Wait until the machine serves its metrics
  aurora.cluster.node_exporter_info:
    host: "{{ inventory_hostname }}"
    port: 9100
    timeout: 60
"""

RETURN = r"""
steps:
  description: What is left to do with Debian's unit, out of V(configure), V(install), V(start), V(restart) and V(retire).
  returned: success
  type: list
  elements: str
drop_in:
  description: The collection's settings for Debian's unit.
  returned: success
  type: str
"""

import time

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.aurora.cluster.plugins.module_utils._crash_reports import reported
from ansible_collections.aurora.cluster.plugins.module_utils._listening import listening, read
from ansible_collections.aurora.cluster.plugins.module_utils._look.look import UNITS
from ansible_collections.aurora.cluster.plugins.module_utils._look.running import DROP_IN, describe_failure
from ansible_collections.aurora.cluster.plugins.module_utils._look.unit import show
from ansible_collections.aurora.cluster.plugins.module_utils._node_exporter import (
    PACKAGE,
    UNIT,
    choose_flags,
    find_unwatched,
    read_metrics,
    render_drop_in,
)
from ansible_collections.aurora.cluster.plugins.module_utils._ownership import (
    find_our_packages,
    read_installed_packages,
)

PAUSE = 1


def choose_steps(module: AnsibleModule, holder: dict | None, flags: list[str]) -> list[str]:
    """Return the steps for Debian's unit. holder: the process that listens on the port."""
    ours, unit = PACKAGE in find_our_packages(), show(module.run_command, UNIT)
    written = read(UNITS, f"{UNIT}.d", DROP_IN)
    if holder and holder["unit"] != UNIT:
        # At the next boot, our exporter could take the port from the user's exporter.
        return ["retire"] if ours and (unit.enabled or unit.active or written) else []
    if PACKAGE not in read_installed_packages():
        return ["configure", "install", "start"]
    if not ours:
        return [] if holder else ["start"]
    if written != render_drop_in(flags):
        return ["configure", "restart"]
    if not holder or not {*flags} <= {*read("/proc", str(holder["pid"]), "cmdline").split("\0")}:
        return ["restart"]
    return [] if unit.enabled else ["start"]


def explain_mask(module: AnsibleModule, steps: list[str]) -> str:
    """Return the problem and its remedy if the steps would start a unit that the user has masked."""
    if not {"start", "restart"} & {*steps}:
        return ""
    state = show(module.run_command, UNIT).properties.get("UnitFileState", "")
    if not state.startswith("masked"):
        return ""
    return (
        f"{UNIT} is masked, so Prometheus cannot get this machine's metrics. Run `systemctl unmask {'--runtime ' if 'runtime' in state else ''}{UNIT}`"
        f" on the machine, or start your own node exporter on port {module.params['port']}. Then run the same command again."
    )


def explain_silence(module: AnsibleModule, holder: dict | None, reason: str) -> str:
    where = f"http://{module.params['host']}:{module.params['port']}/metrics"
    problem = f"Prometheus cannot get this machine's metrics from {where}: {reason}."
    if holder and holder["unit"] != UNIT:
        return (
            f"{problem} The port is used by {holder['command']} (unit {holder['unit'] or 'none'}). Make it serve node exporter metrics at that URL"
            " without a login, or set cluster_monitoring_machine_port to a free port."
        )
    remedy = f"Set cluster_monitoring_machine_port to the exporter's port, or correct /etc/default/{PACKAGE} and restart {UNIT}."
    return f"{problem} {remedy}\n{describe_failure(module.run_command, UNIT, 'does not serve that URL')}"


@reported
def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "host": {"type": "str", "required": True},
            "port": {"type": "int", "required": True},
            "directories": {"type": "list", "elements": "path", "default": []},
            "timeout": {"type": "int"},
        },
        supports_check_mode=True,
    )
    host, port, timeout = (module.params[name] for name in ("host", "port", "timeout"))
    deadline = time.monotonic() + (timeout or 0)
    while True:
        metrics, reason = read_metrics(host, port)
        if metrics or time.monotonic() + PAUSE > deadline:
            break
        time.sleep(PAUSE)
    holder = next((entry for entry in listening() if entry["port"] == port), None)
    flags = choose_flags(port, read("/etc/default", PACKAGE))
    steps = choose_steps(module, holder, flags)
    if problem := explain_mask(module, steps):
        module.fail_json(msg=problem)
    if timeout is not None or steps in ([], ["retire"]):  # ours is retired only for an exporter that works
        # In check mode, the hosts file may not have this machine's name yet.
        if not metrics and not module.check_mode:
            module.fail_json(msg=explain_silence(module, holder, reason))
        for mount, directory in find_unwatched(metrics, module.params["directories"] if metrics else []).items():
            module.warn(
                f"{host}: DiskIsFull cannot fire for {directory}, because the node exporter has no metrics for {mount}. Check its flags"
                " --collector.filesystem.mount-points-exclude and --collector.filesystem.fs-types-exclude, and that its user can reach the mount point."
            )
    module.exit_json(changed=False, steps=steps, drop_in=render_drop_in(flags))


if __name__ == "__main__":
    main()
