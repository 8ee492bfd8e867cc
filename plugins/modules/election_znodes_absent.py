#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: election_znodes_absent
version_added: 3.0.0
short_description: (internal) Take stopped daemons out of their leader elections
description:
  - A backup has the sessions of its time. After a restore, nobody can lead until these sessions expire.
  - The module runs again what each unit has run at its stop. That program deletes only the znodes that name the daemon of this machine.
  - A unit that is not stopped is left out. If znodes stay, the module does not fail, because they expire.
options:
  units:
    description: Units that this run has stopped, and whose settings have not changed since.
    type: list
    elements: str
    required: true
extends_documentation_fragment:
  - aurora.cluster.common
"""

EXAMPLES = r"""
- name: Take the stopped master out of its election
  aurora.cluster.election_znodes_absent:
    units: [mesos-master.service]
"""

RETURN = r"""
lines:
  description: Which znodes were deleted, or why they stay.
  returned: success
  type: list
  elements: str
"""

import re
from pathlib import Path

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.aurora.cluster.plugins.module_utils._crash_reports import reported
from ansible_collections.aurora.cluster.plugins.module_utils._look import formats, look
from ansible_collections.aurora.cluster.plugins.module_utils._look.unit import show

# The user's own commands of a unit must not run again.
WITHDRAWAL = re.compile(r"^ExecStopPost=-\+(.* /usr/local/lib/cluster-\w+/withdraw\w*\.py ended .*)", re.MULTILINE)
SETTINGS = re.compile(r"^EnvironmentFile=(/etc/default/\S+-cluster)$", re.MULTILINE)


def withdraw(module: AnsibleModule, unit: str) -> list[str]:
    """Return what the unit's program says."""
    text = Path(look.UNITS, unit).read_text(encoding="utf-8")
    command, settings = WITHDRAWAL.search(text), SETTINGS.search(text)
    state = show(module.run_command, unit).properties.get("ActiveState")
    if not command or not settings or state not in ("inactive", "failed"):
        return []
    variables = formats.environment(Path(settings[1]).read_bytes())
    words: list[str] = []
    for word in formats.words(command[1]):
        words += formats.words(variables.get(word[1:], "")) if word.startswith("$") else [word]
    _status, output, errors = module.run_command(words, environ_update=variables, expand_user_and_vars=False)
    return [*output.splitlines(), *errors.splitlines()]


@reported
def main() -> None:
    module = AnsibleModule(
        argument_spec={"units": {"type": "list", "elements": "str", "required": True}}, supports_check_mode=True
    )
    lines = []
    for unit in [] if module.check_mode else module.params["units"]:
        lines += withdraw(module, unit)
    module.exit_json(changed=any("deleted /" in line for line in lines), lines=lines)


if __name__ == "__main__":
    main()
