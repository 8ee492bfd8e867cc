#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: machine_updates
author: The aurora.cluster authors (!UNKNOWN)
version_added: 0.4.0
short_description: List or install Debian's updates on a machine (internal)
description:
  - Returns the pending updates, whether the machine has to reboot and why, and the cluster's daemons that still use replaced files.
  - The playbook C(aurora.cluster.update_machines) installs them with this module, one machine after another. The module itself neither
    reboots nor restarts a daemon.
options:
  state:
    description:
      - V(listed) only reads the package lists.
      - V(begun) downloads the updates and records on the machine that its update has begun. It installs nothing.
      - V(installed) installs them, after completing any interrupted installation. Locally modified configuration files are kept.
      - V(finished) removes that record.
    type: str
    choices: [listed, begun, installed, finished]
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
  release:
    description: The codename of the next Debian release, to upgrade the machine to it.
    type: str
    default: ""
extends_documentation_fragment:
  - ansible.builtin.action_common_attributes
attributes:
  check_mode:
    support: full
  diff_mode:
    support: none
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
container:
  description: The kind of container that the machine is. Empty if it runs its own kernel.
  returned: when O(state=listed)
  type: str
  sample: systemd-nspawn
codename:
  description: The codename of its Debian release.
  returned: when O(state=listed)
  type: str
  sample: bookworm
begun:
  description: What O(state=begun) recorded, if it was not followed by O(state=finished). Otherwise empty.
  returned: when O(state=listed)
  type: dict
computer:
  description: An id of the machine's boot and container.
  returned: when O(state=listed)
  type: str
"""

import json
import os
import re
import shutil

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.aurora.cluster.plugins.module_utils._apt.calls import Failed
from ansible_collections.aurora.cluster.plugins.module_utils._apt.packages import list_removed
from ansible_collections.aurora.cluster.plugins.module_utils._computer import computer
from ansible_collections.aurora.cluster.plugins.module_utils._crash_reports import reported
from ansible_collections.aurora.cluster.plugins.module_utils._listening import read
from ansible_collections.aurora.cluster.plugins.module_utils._look.look import our_units, packages
from ansible_collections.aurora.cluster.plugins.module_utils._look.unit import Run
from ansible_collections.aurora.cluster.plugins.module_utils._updates import reasons, room, simulation, sources
from ansible_collections.aurora.cluster.plugins.module_utils._updates.upgrade import Upgrade

NOTE = "/var/lib/aurora-cluster/update.json"
SOURCES = "/var/lib/aurora-cluster/former-apt-sources"


def begun() -> dict:
    """Return what an earlier run has noted and not removed: the next release, and in which boot of the machine it was installed."""
    nothing = {"release": "", "installed": ""}
    try:
        return {**nothing, **json.loads(read(NOTE))} if os.path.exists(NOTE) else {}
    except ValueError:  # cut off while it was written
        return nothing


def note(**values: str) -> None:
    os.makedirs(os.path.dirname(NOTE), mode=0o755, exist_ok=True)
    with open(NOTE, "w", encoding="utf-8") as stream:
        json.dump(values, stream)


def codename() -> str:
    return "".join(re.findall(r"^VERSION_CODENAME=\"?([\w-]+)", read("/etc/os-release"), re.MULTILINE))


def outdated(run: Run) -> dict[str, list[str]]:
    """Return the cluster's units whose main process uses replaced files. An agent's tasks are other processes."""
    found = {}
    for unit in our_units():
        _status, pid, _errors = run(["systemctl", "show", "--property=MainPID", "--value", unit])
        if pid.strip() not in ("", "0") and (files := reasons.replaced(int(pid))):
            found[unit] = files
    return found


def reboot_reasons(run: Run, container: str) -> list[str]:
    """Return why the machine has to reboot."""
    found = [reasons.required()]
    if begun().get("installed") == computer():
        found.append(f"{begun()['release']} was installed after the last boot")
    if not container:
        images, system = packages(run, ["linux-image-[0-9]*", "linux-image-unsigned-[0-9]*"]), os.uname()

        def is_newer(one: str, two: str) -> bool:
            return not run(["dpkg", "--compare-versions", one, "gt", two])[0]

        if "-Ubuntu" in system.version:
            found.append(reasons.find_ubuntu_kernel(system.release, images, is_newer))
        else:
            found.append(reasons.kernel(system.version, images, is_newer))
    return [reason for reason in found if reason]


def listed(module: AnsibleModule, upgrade: Upgrade) -> dict:
    """Return all that the module tells."""
    interrupted, container = upgrade.apt.is_interrupted(), reasons.container()
    try:
        said = upgrade.simulate()
    except Failed:
        if not interrupted:
            raise
        said = ""  # apt-get can tell when the installation is finished
    updates = simulation.updates(said)
    return {
        "updates": updates,
        "held": simulation.held(said),
        "missed_fixes": upgrade.explain_missed_fixes(simulation.held(said)),
        "interrupted": interrupted,
        "lacking": room.lacking(upgrade.needs(), updates) if updates else [],
        "reboot": reboot_reasons(module.run_command, container),
        "daemons": outdated(module.run_command),
        "container": container,
        "codename": codename(),
        "begun": begun(),
        "computer": computer(),
    }


def begin(upgrade: Upgrade, release: str, versions: dict[str, str]) -> None:
    """Download everything, and note that the update has begun. If that fails, the machine is as before."""
    new, old = not begun(), codename()
    if new:
        note(release=release)
    try:
        if upgrade.apt.is_interrupted():
            upgrade.apt.repair()
        if release and release != old:
            sources.change(old, release, SOURCES)
            upgrade.apt.refresh(strict=True)
        said = upgrade.simulate()
        if lost := [name for name in list_removed(said) if name in versions]:
            raise Failed(f"the updates would remove {', '.join(lost)}, which the cluster needs")
        if lacking := room.lacking(upgrade.needs(), simulation.updates(said)):
            raise Failed(" ".join(lacking))
        upgrade.download()
    except Failed:
        if new:
            sources.put_back(SOURCES)
            os.remove(NOTE)
        raise


@reported
def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": ["listed", "begun", "installed", "finished"], "default": "listed"},
            "refresh": {"type": "bool", "default": False},
            "only_security": {"type": "bool", "default": False},
            "versions": {"type": "dict", "default": {}},
            "release": {"type": "str", "default": ""},
        },
        supports_check_mode=True,
    )
    wanted = module.params
    # An upgrade to the next release that was interrupted goes on, whatever is wanted now.
    release = begun().get("release") or wanted["release"]
    upgrade = Upgrade(module.run_command, module.tmpdir, wanted["versions"], wanted["only_security"], bool(release))
    try:
        if wanted["refresh"]:
            upgrade.apt.refresh(strict=True)
        if wanted["state"] == "listed":
            module.exit_json(changed=False, **listed(module, upgrade))
        if module.check_mode:
            module.exit_json(changed=True)
        if wanted["state"] == "begun":
            begin(upgrade, release, wanted["versions"])
        elif wanted["state"] == "installed":
            if upgrade.apt.is_interrupted():
                upgrade.apt.repair()
            upgrade.simulate()  # writes what keeps packages at their version
            upgrade.install()
            if release:
                note(release=release, installed=computer())
        else:
            shutil.rmtree(SOURCES, ignore_errors=True)
            if os.path.exists(NOTE):
                os.remove(NOTE)
    except Failed as error:
        module.fail_json(msg=str(error))
    module.exit_json(changed=True)


if __name__ == "__main__":
    main()
