# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
name: plan
author: The aurora.cluster authors (!UNKNOWN)
version_added: 2.0.0
short_description: (internal) Select the hosts of one of the collection's plays
description:
  - Selects hosts by the plan, or by what the run has found so far. A play on all hosts would take long even to skip its tasks.
options:
  _terms:
    description:
      - A component selects the members that the plan changes. Any other name is a selection of the table in this plugin, and its arguments follow it.
    required: true
"""

EXAMPLES = r"""
- name: Deploy ZooKeeper
  hosts: "{{ query('aurora.cluster.plan', 'zookeeper') }}"
  vars: {_run_rollout: in_order}
  roles: [aurora.cluster.zookeeper]
"""

RETURN = r"""
_raw:
  description: The hosts, or a pattern that matches nothing and causes no warning. For V(agent_batches) and V(renewal_batches), the sizes of the batches.
  type: list
"""

from collections.abc import Callable
from typing import Any

from ansible_collections.aurora.cluster.plugins.module_utils._components import COMPONENTS
from ansible_collections.aurora.cluster.plugins.plugin_utils._errors.crash_reports import Lookup
from ansible_collections.aurora.cluster.plugins.plugin_utils._monitoring import monitored
from ansible_collections.aurora.cluster.plugins.plugin_utils._operations import answers
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan import (
    guards,
    hosts_of_plays,
    lock_holders,
    machine_updates,
    planned_hosts,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.ansible_private import read_hosts_once
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.memory import freeze_objects

NOBODY = "all:!all"
# Each function takes hostvars, the groups, and the further terms.
SELECTIONS: dict[str, Callable[..., list[Any]]] = {
    "agents": planned_hosts.list_agents,
    "agent_batches": planned_hosts.size_agent_batches,
    "written_agents": planned_hosts.list_written_agents,
    "renewed_agents": planned_hosts.list_renewed_agents,
    "noting_agents": planned_hosts.list_noting_agents,
    "renewals": planned_hosts.order_renewals,
    "renewal_batches": planned_hosts.size_renewals,
    "leaving": planned_hosts.list_leaving,
    "stopping": planned_hosts.list_stopping,
    "lacking_programs": planned_hosts.list_lacking_programs,
    "exporters": planned_hosts.list_exporter_hosts,
    "unchanged_acls": planned_hosts.list_unchanged_acl_hosts,
    "early_balancers": planned_hosts.list_early_balancers,
    "late_balancers": planned_hosts.list_late_balancers,
    "unchanged_balancers": planned_hosts.list_unchanged_balancers,
    "acls": hosts_of_plays.list_acl_hosts,
    "chosen_machines": hosts_of_plays.list_chosen_machines,
    "outdated_firewalls": hosts_of_plays.list_firewalls_to_update,
    "outdated_hosts_files": hosts_of_plays.list_hosts_to_update,
    "to_hold_back": hosts_of_plays.list_hosts_to_hold_back,
    "to_inspect": hosts_of_plays.list_hosts_to_inspect,
    "to_verify": hosts_of_plays.hosts_to_verify,
    "with_release": hosts_of_plays.list_hosts_with_release,
    "writing_for_others": hosts_of_plays.list_telling_hosts,
    "early_lock_holders": lock_holders.list_early_holders,
    "guarded": guards.list_guarded,
    "lock_holders": lock_holders.lock_hosts,
    "lost": lock_holders.list_lost_hosts,
    "other_lock_holders": lock_holders.list_other_holders,
    "to_unlock": lock_holders.list_hosts_to_unlock,
    "to_examine": answers.list_hosts_to_examine,
    "machine_updates": machine_updates.machine_turns,
    "monitors": monitored.monitored_on,
    "testing_alerts": monitored.testing_alerts,
}


class LookupModule(Lookup):
    def run(self, terms: list[Any], variables: dict[str, Any], **kwargs: Any) -> list[Any]:
        freeze_objects()
        hostvars = read_hosts_once(variables.get("hostvars", {}))  # a syntax check has none
        name, *arguments = terms
        if name in COMPONENTS:
            selected = planned_hosts.list_members(hostvars, variables["groups"], name)
        else:
            selected = SELECTIONS[name](hostvars, variables["groups"], *arguments, **kwargs)
        return selected or [NOBODY]
