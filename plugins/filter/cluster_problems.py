# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
name: cluster_problems
author: The aurora.cluster authors (!UNKNOWN)
version_added: 0.1.0
short_description: Find problems in an inventory before any machine is changed
description:
  - Checks the whole inventory, regardless of C(--limit), and the package files on the controller.
  - Only the play's machines are checked for versions that contradict each other.
  - It finds empty groups, even-sized ensembles, duplicate and missing addresses, invalid or missing C(zookeeper_id), quorums that are not a
    majority, members with conflicting shared settings, ports that two components of a host share, misspelt variables and names
    in templates, encrypted variables without a password, values of the wrong type, unknown or malformed flags in
    C(<role>_options), values with which Mesos would not start, and packages that are missing, do not match their version or
    checksum, or are wanted in two versions on one host.
  - It also finds an ansible-core that is too old, and tags that match no task.
  - An unknown variable that starts with a role's name causes only a warning, because it may be user-defined.
positional: _input, groups
options:
  _input:
    description: The variables of all hosts, that is C(hostvars).
    type: dict
    required: true
  groups:
    description: The members of all groups, that is C(groups).
    type: dict
    required: true
seealso:
  - plugin: aurora.cluster.machine_problems
    plugin_type: filter
"""

EXAMPLES = r"""
- name: Stop before the first change when the inventory cannot work
  ansible.builtin.assert:
    that: problems | length == 0
    fail_msg: "{{ problems | join('\n') }}"
  vars:
    problems: "{{ hostvars | aurora.cluster.cluster_problems(groups) }}"
  run_once: true
"""

RETURN = r"""
_value:
  description: One line for each problem, naming the host or group, the variable and what to do. Empty when all is well.
  type: list
  elements: str
  sample:
    - "group zookeeper has 2 members (zk1, zk2), but an even number of members adds no fault tolerance. …"
"""

from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.core import core_problem
from ansible_collections.aurora.cluster.plugins.plugin_utils._unforeseen import Filters
from jinja2 import pass_context


@pass_context
def cluster_problems(context, hostvars, groups):
    if old := core_problem():
        return [old]
    # An ansible-core that is too old may lack what the checks are made of.
    from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.checks import inventory_problems

    return inventory_problems(hostvars, groups, context.get("ansible_play_hosts_all") or [*hostvars])


class FilterModule(Filters):
    def filters(self):
        return {"cluster_problems": cluster_problems}
