#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: software_absent
version_added: 1.0.0
short_description: (internal) Remove packages that this collection installed
description:
  - Removes a package only if the machine has recorded that this collection installed it.
  - A package stays, with a warning, if it is on hold or if another package needs it.
options:
  packages:
    description: The packages that the plan has shown, from the fact C(ownership) of M(aurora.cluster.component_facts).
    type: list
    elements: str
    required: true
  purge:
    description:
      - Whether to delete the configuration and data of the packages too.
      - They stay if they were on the machine before the installation, or if the package's own unit has stored data.
    type: bool
    default: false
extends_documentation_fragment:
  - aurora.cluster.common
attributes:
  check_mode:
    details: Counts all O(packages) as installed by the collection, because only a real run records the packages of an earlier release.
  platform:
    platforms: debian
"""

EXAMPLES = r"""
- name: Remove the node exporter
  aurora.cluster.software_absent:
    packages: [prometheus-node-exporter]
"""

RETURN = r"""
removed:
  description: The packages that were removed.
  returned: success
  type: list
  elements: str
  sample: [prometheus-node-exporter]
kept:
  description: The reason for each package that stays.
  returned: success
  type: dict
  sample: {mesos: it is on hold}
"""

import platform

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.aurora.cluster.plugins.module_utils import _ownership
from ansible_collections.aurora.cluster.plugins.module_utils._apt.calls import Apt, Failed
from ansible_collections.aurora.cluster.plugins.module_utils._apt.packages import (
    ON_HOLD,
    find_kept,
    list_present,
    remove,
)
from ansible_collections.aurora.cluster.plugins.module_utils._crash_reports import reported


def remove_ours(apt: Apt, names: list[str], purge: bool) -> tuple[list[str], dict[str, str]]:
    """Return the removed packages, and why the other installed packages stay."""
    ours = _ownership.find_our_packages()
    theirs = {name: "this collection did not install it" for name in list_present(apt, names) if name not in ours}
    removed, kept = remove(apt, [name for name in names if name in ours])
    if purge:
        used = [name for name in removed if _ownership.had_settings(name) or _ownership.has_other_data(name)]
        remove(apt, [name for name in removed if name not in used], purge=True)
    _ownership.forget_removed_packages()
    return removed, {**theirs, **kept}


@reported
def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "packages": {"type": "list", "elements": "str", "required": True},
            "purge": {"type": "bool", "default": False},
        },
        supports_check_mode=True,
    )
    apt, names = Apt(module.run_command), module.params["packages"]
    try:
        if module.check_mode:
            kept = find_kept(apt, names)
            removed = [name for name in list_present(apt, names) if name not in kept]
        else:
            removed, kept = remove_ours(apt, names, module.params["purge"])
    except Failed as error:
        module.fail_json(msg=f"Cannot remove {', '.join(names)}: {error}")
    for name, reason in kept.items():
        remedy = f". To remove it, run `apt-mark unhold {name}` and `apt remove {name}`." if reason == ON_HOLD else ""
        module.warn(f"{platform.node()}: the package {name} stays because {reason}{remedy}")
    module.exit_json(changed=bool(removed), removed=removed, kept=kept)


if __name__ == "__main__":
    main()
