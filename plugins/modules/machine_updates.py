#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: machine_updates
version_added: 0.4.0
short_description: (internal) List or install Debian's updates on a machine
description:
  - Returns the pending updates, whether the machine has to reboot and why, and the cluster's daemons that still use replaced files.
  - The playbook C(aurora.cluster.update_machines) installs them with this module, one machine after another. The module itself neither
    reboots nor restarts a daemon.
options:
  state:
    description:
      - V(listed) only reads the package lists.
      - V(begun) downloads the updates and records on the machine that its update has begun. It installs nothing.
      - V(draining) adds to that record that the agent is drained for the update, and O(waiting).
      - V(installed) installs the updates, after completing any interrupted installation. Locally modified configuration files are kept.
      - V(finished) removes that record.
    type: str
    choices: [listed, begun, draining, installed, finished]
    default: listed
  refresh:
    description: Whether to update the package lists first, also in check mode.
    type: bool
    default: false
  only_security:
    description: Whether to take only updates from the distribution's security archive, and what they need.
    type: bool
    default: false
  versions:
    description: Packages with the versions that are allowed, with C(*) for any characters. Such a package gets no other version.
    type: dict
    default: {}
  packages:
    description: The installed packages that may be updated. All by default.
    type: list
    elements: str
    version_added: 1.0.0
  release:
    description:
      - The codename of the next Debian release, to upgrade the machine to it. O(only_security) and O(packages) do not apply to the upgrade.
      - The module fails if packages would be kept back, if the machine reports another release afterwards, or if a reboot would rename a network interface.
    type: str
    default: ""
  waiting:
    description: The tasks that did not run before the drain. A resumed update waits for all other tasks.
    type: list
    elements: str
    version_added: 1.0.0
  hosts_block:
    description: The cluster's block in C(/etc/hosts). If a unit restores this block at each boot, cloud-init does not count for RV(hosts_rewritten).
    type: str
    version_added: 1.4.0
extends_documentation_fragment:
  - aurora.cluster.common
attributes:
  platform:
    platforms: debian
"""

EXAMPLES = r"""
- name: List the pending updates
  aurora.cluster.machine_updates:
    refresh: true
  register: waiting

- name: Show the security updates
  ansible.builtin.debug:
    msg: "{{ waiting.updates | selectattr('security') | map(attribute='name') | join(', ') }}"
"""

RETURN = r"""
updates:
  description: The packages that would be installed, with C(name), C(old) and C(new) version, and C(security).
  returned: when O(state=listed)
  type: list
  elements: dict
  sample: [{"name": "libssl3", "old": "3.0.15-1~deb12u1", "new": "3.0.17-1~deb12u2", "security": true}]
held:
  description: Packages that have an update and would not get it, for example because they are held.
  returned: when O(state=listed)
  type: list
  elements: str
missed_fixes:
  description: The packages in RV(held) whose update is for security, each with the reason why it is not installed.
  returned: when O(state=listed)
  type: dict
  version_added: 1.0.0
interrupted:
  description: Whether an installation was interrupted.
  returned: when O(state=listed)
  type: bool
lacking:
  description: A sentence for each file system without room for the updates.
  returned: when O(state=listed)
  type: list
  elements: str
reboot:
  description: Why the machine has to reboot, a sentence for each reason.
  returned: when O(state=listed)
  type: list
  elements: str
daemons:
  description: The cluster's units on this machine that use replaced files, each with these files.
  returned: when O(state=listed)
  type: dict
  sample: {"zookeeper.service": ["/usr/lib/x86_64-linux-gnu/libssl.so.3"]}
stopped:
  description: The cluster's units on this machine that do not run.
  returned: when O(state=listed)
  type: list
  elements: str
  version_added: 1.0.0
container:
  description: The kind of container that the machine is. Empty if it runs its own kernel.
  returned: when O(state=listed)
  type: str
  sample: systemd-nspawn
inhibitors:
  description: A sentence for each program that blocks a reboot, as with C(systemd-inhibit).
  returned: when O(state=listed)
  type: list
  elements: str
  version_added: 1.0.0
hosts_rewritten:
  description: Whether another program, such as cloud-init, may rewrite C(/etc/hosts) at a reboot.
  returned: when O(state=listed)
  type: bool
  version_added: 1.0.0
codename:
  description: The codename of its Debian release.
  returned: when O(state=listed)
  type: str
  sample: bookworm
releases_ahead:
  description: By how many releases apt's sources are newer than the machine.
  returned: when O(state=listed)
  type: int
  version_added: 1.0.0
obstacles:
  description: A sentence for each reason why the machine must not be updated, or upgraded to O(release).
  returned: when O(state=listed)
  type: list
  elements: str
  version_added: 1.0.0
cautions:
  description: A sentence for each thing to know before the updates, or before the upgrade to O(release).
  returned: when O(state=listed)
  type: list
  elements: str
  version_added: 1.0.0
begun:
  description: What O(state=begun) recorded, if it was not followed by O(state=finished). Otherwise empty.
  returned: when O(state=listed)
  type: dict
left:
  description: A sentence for the services outside the cluster that the update has stopped, and one for services that still use replaced files.
  returned: when O(state=finished), except in check mode
  type: list
  elements: str
  version_added: 1.0.0
computer:
  description: An id of the machine's boot and container.
  returned: when O(state=listed)
  type: str
"""

import atexit
import os
import shutil
import tempfile

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.aurora.cluster.plugins.module_utils._apt.calls import Failed
from ansible_collections.aurora.cluster.plugins.module_utils._computer import computer
from ansible_collections.aurora.cluster.plugins.module_utils._crash_reports import reported
from ansible_collections.aurora.cluster.plugins.module_utils._hosts import boot_unit, rewriters
from ansible_collections.aurora.cluster.plugins.module_utils._listening import read
from ansible_collections.aurora.cluster.plugins.module_utils._look.look import our_units, packages
from ansible_collections.aurora.cluster.plugins.module_utils._look.unit import Run
from ansible_collections.aurora.cluster.plugins.module_utils._updates import (
    reasons,
    release,
    room,
    services,
    simulation,
    steps,
)
from ansible_collections.aurora.cluster.plugins.module_utils._updates.note import read_note, write_note
from ansible_collections.aurora.cluster.plugins.module_utils._updates.upgrade import Upgrade

HOSTS = "/etc/hosts"


def outdated(run: Run) -> dict[str, list[str]]:
    """Return the cluster's units whose main process uses replaced files. An agent's tasks are other processes."""
    found = {}
    for unit in our_units():
        _status, pid, _errors = run(["systemctl", "show", "--property=MainPID", "--value", unit])
        if pid.strip() not in ("", "0") and (files := reasons.replaced(int(pid))):
            found[unit] = files
    return found


def list_stopped(run: Run) -> list[str]:
    """Return the cluster's units that do not run."""
    return [unit for unit in our_units() if run(["systemctl", "is-active", unit])[0]]


def is_hosts_file_rewritten(block: str | None) -> bool:
    content = read(HOSTS).encode()
    restored = block in boot_unit.BootUnit().find_restored(content)
    return any(rewriters.warnings(content, HOSTS, HOSTS, "release", restored=restored))


def reboot_reasons(run: Run, container: str) -> list[str]:
    """Return why the machine has to reboot."""
    found = [reasons.required()]
    if read_note().get("installed") == computer():
        found.append(f"{read_note()['release']} was installed after the last boot")
    if not container:
        images, system = packages(run, ["linux-image-[0-9]*", "linux-image-unsigned-[0-9]*"]), os.uname()

        def is_newer(one: str, two: str) -> bool:
            return not run(["dpkg", "--compare-versions", one, "gt", two])[0]

        if "-Ubuntu" in system.version:
            found.append(reasons.find_ubuntu_kernel(system.release, images, is_newer))
        else:
            found.append(reasons.kernel(system.version, images, is_newer))
    return [reason for reason in found if reason]


def listed(module: AnsibleModule, upgrade: Upgrade, codename: str) -> dict:
    """Return all that the module tells."""
    interrupted, container = upgrade.apt.is_interrupted(), reasons.container()
    try:
        said = upgrade.simulate()
    except Failed:
        if not interrupted:
            raise
        said = ""  # apt-get can tell when the installation is finished
    updates, ahead = simulation.updates(said), release.count_releases_ahead(upgrade.apt)
    return {
        "updates": updates,
        "held": simulation.held(said),
        "missed_fixes": upgrade.explain_missed_fixes(simulation.held(said)),
        "interrupted": interrupted,
        "lacking": room.lacking(upgrade.needs(), updates) if updates else [],
        "reboot": reboot_reasons(module.run_command, container),
        "inhibitors": reasons.explain_inhibitors(module.run_command),
        "daemons": outdated(module.run_command),
        "stopped": list_stopped(module.run_command),
        "container": container,
        "hosts_rewritten": is_hosts_file_rewritten(module.params["hosts_block"]),
        "codename": release.read_codename(),
        "releases_ahead": ahead,
        "obstacles": [
            *release.find_obstacles(codename, ahead),
            *(upgrade.find_repair_obstacles() if interrupted else []),
        ],
        "cautions": [
            *(upgrade.list_repair_cautions() if interrupted else []),
            *upgrade.list_cautions(said),
            *release.list_cautions(upgrade.apt, codename),
        ],
        "begun": read_note(),
        "computer": computer(),
    }


@reported
def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "state": {
                "type": "str",
                "choices": ["listed", "begun", "draining", "installed", "finished"],
                "default": "listed",
            },
            "refresh": {"type": "bool", "default": False},
            "only_security": {"type": "bool", "default": False},
            "versions": {"type": "dict", "default": {}},
            "packages": {"type": "list", "elements": "str"},
            "release": {"type": "str", "default": ""},
            "waiting": {"type": "list", "elements": "str"},
            "hosts_block": {"type": "str"},
        },
        supports_check_mode=True,
    )
    wanted = module.params
    # An interrupted upgrade to the next release continues, whatever is wanted now.
    noted = read_note().get("release", "")
    codename = noted or (wanted["release"] if wanted["release"] != release.read_codename() else "")
    # Before the upgrade has begun, the list has the updates of the present release.
    full = bool(noted if wanted["state"] == "listed" else codename)
    only_security, only = (False, None) if codename else (wanted["only_security"], wanted["packages"])
    directory = tempfile.mkdtemp()  # module.tmpdir warns if root has no directory for Ansible yet
    atexit.register(shutil.rmtree, directory, ignore_errors=True)
    upgrade = Upgrade(module.run_command, directory, wanted["versions"], only_security, full, only)
    try:
        if wanted["refresh"]:
            upgrade.apt.refresh(strict=True)
        if wanted["state"] == "listed":
            module.exit_json(changed=False, **listed(module, upgrade, codename))
        if module.check_mode:
            module.exit_json(changed=True)
        if wanted["state"] == "begun":
            running = services.list_running(module.run_command)
            unit = boot_unit.BootUnit()
            if codename and os.path.islink(unit.link):  # that of 1.4 closes an ordering cycle after the upgrade
                unit.install_files({}, check_mode=False)
            steps.begin(upgrade, codename)
            write_note(services=sorted({*running, *read_note()["services"]}))
        elif wanted["state"] == "draining":
            write_note(drained=True, waiting=wanted["waiting"])
        elif wanted["state"] == "installed":
            steps.install(upgrade, codename)
        else:
            warnings = services.list_warnings(module.run_command, read_note().get("services", []))
            steps.finish()
            module.exit_json(changed=True, left=warnings)
    except Failed as error:
        module.fail_json(msg=str(error))
    module.exit_json(changed=True)


if __name__ == "__main__":
    main()
