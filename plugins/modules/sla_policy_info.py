#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: sla_policy_info
version_added: 1.0.0
short_description: (internal) List the jobs whose SLA policy can delay a drain
description:
  - Asks the leading scheduler. The embedded scheduler enforces no policy, so its list is empty.
  - If no scheduler answers, the module warns and does not fail.
options:
  agents:
    description: The names under which the agents are registered.
    type: list
    elements: str
    required: true
  schedulers:
    description: The Aurora schedulers, as returned by the filter P(aurora.cluster.members#filter).
    type: list
    elements: dict
    required: true
extends_documentation_fragment:
  - aurora.cluster.common
"""

EXAMPLES = r"""
- name: Find the jobs that can delay the drain
  aurora.cluster.sla_policy_info:
    agents: [agent3]
    schedulers: "{{ groups['aurora_scheduler'] | aurora.cluster.members(hostvars, 'aurora_scheduler') }}"
"""

RETURN = r"""
jobs:
  description: Each job with its policy and its agents.
  returned: success
  type: list
  elements: str
  sample: ["www-data/prod/shop (1 of its instances must have run for 3600 s) on agent3"]
"""

import http.client

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.aurora.cluster.plugins.module_utils._agents import maintenance, sla
from ansible_collections.aurora.cluster.plugins.module_utils._crash_reports import reported


@reported
def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "agents": {"type": "list", "elements": "str", "required": True},
            "schedulers": {"type": "list", "elements": "dict", "required": True},
        },
        supports_check_mode=True,
    )
    jobs = []
    try:
        jobs = sla.list_jobs(maintenance.Aurora(module.params["schedulers"]).find_policies(module.params["agents"]))
    except (maintenance.Refused, http.client.HTTPException) as error:
        module.warn(f"Cannot tell which jobs have an SLA policy that can delay a drain. {error}")
    module.exit_json(changed=False, jobs=jobs)


if __name__ == "__main__":
    main()
