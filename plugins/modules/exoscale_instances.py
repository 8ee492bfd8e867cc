#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: exoscale_instances
version_added: 0.2.0
short_description: The machines of a cluster at Exoscale
description:
  - Creates, starts and labels the machines of a cluster through Exoscale's API v2, all in parallel. Missing machines are
    deployed and stopped ones are started.
  - A machine belongs to the cluster when it carries the label C(aurora_cluster) with the value of O(cluster), which is set when the machine is
    created. No other machine is ever changed or removed.
  - Names are looked up and checked before anything is changed, and all problems are reported together.
  - If the deployment of one machine fails, the others continue. The module then fails and names the machine and the reason; the next
    run deploys what is missing. Anything left behind by a failed deployment is removed immediately.
  - Existing machines are only destroyed with O(purge) or O(state=absent). If a machine is in an unusable state,
    the module reports it and fails without changing anything.
  - Zone, offering, template and anti-affinity groups of an existing machine are not changed. It is attached to the private networks and security
    groups that the options name, and stays in all others. The module warns if the other settings differ.
  - The options use the terms tag and offering for Exoscale's labels and instance types.
  - A security group filters the incoming traffic of public addresses. Within a private network, traffic is not filtered. An anti-affinity group
    can hold at most eight machines.
options:
  machines:
    description:
      - The complete list of machines in the cluster.
      - With O(state=absent), only O(machines[].name) matters.
    type: list
    elements: dict
    suboptions:
      name:
        description: The machine's name, which is also its host name.
        type: str
        required: true
      groups:
        description: Its groups in the inventory. They become the label C(aurora_role), separated by plus signs.
        type: list
        elements: str
        default: []
      zone:
        description: The zone, such as V(ch-gva-2). Required when O(state=present).
        type: str
      offering:
        description: The instance type, such as V(standard.medium), by name or ID. Required when O(state=present).
        type: str
      template:
        description:
          - The template, by name or ID. Required when O(state=present).
          - Both your own templates and public ones are searched. If several have the same name, the newest is used. RV(templates) shows which.
        type: str
      root_disk:
        description: The size of the disk in GB, at least 10 and at least the size of the template. The default is 50, or the size of the template
          if that is larger.
        type: int
      networks:
        description:
          - Private networks of the zone that already exist, by name or ID. The machine is attached to them after its creation;
            existing machines are attached too.
        type: list
        elements: str
        default: []
      security_groups:
        description: Security groups that already exist, by name or ID, in addition to O(security_group).
        type: list
        elements: str
        default: []
      affinity_groups:
        description: Anti-affinity groups that already exist, by name or ID, in addition to those of O(spread).
        type: list
        elements: str
        default: []
      key_pair:
        description: The name of an ssh key that already exists, instead of O(key_pair).
        type: str
      user_data:
        description:
          - User data, usually for cloud-init, as plain text and not as a map. It may hold secrets, and is neither shown nor logged.
          - User data above Exoscale's size limit is compressed with gzip, which cloud-init understands.
        type: raw
      tags:
        description:
          - Additional labels. Labels not listed here are left unchanged.
          - Values can have up to 128 letters, digits and the symbols C(* + ! - _ ?), and must not start with a digit.
        type: dict
        default: {}
      least_memory:
        description: The minimum memory in MB that the offering must have.
        type: int
        default: 0
  zones:
    description:
      - The zones in which to search for machines of the cluster. Each zone adds one request to every listing. By default, all zones are
        searched, so that no billable machine is overlooked.
      - A machine in any other zone is refused, because later runs would not find it.
    type: list
    elements: str
    default: []
attributes:
  action_group:
    description: Set the connection once for several tasks, in C(module_defaults) with C(group/aurora.cluster.exoscale).
    support: full
    membership: [aurora.cluster.exoscale]
extends_documentation_fragment:
  - aurora.cluster.exoscale
  - aurora.cluster.clouds.instances
  - aurora.cluster.common
"""

EXAMPLES = r"""
- name: Three masters on three hypervisors, reachable by ssh from one network
  aurora.cluster.exoscale_instances:
    cluster: blue
    key_pair:
      name: blue
      public_key: "{{ lookup('ansible.builtin.file', '~/.ssh/id_ed25519.pub') }}"
    security_group:
      name: blue
      admin_cidrs: [203.0.113.0/24]
      admin_ports: ["22", "5050", "8081"]
    spread: [mesos_master]
    machines:
      - name: master1
        groups: [zookeeper, mesos_master]
        zone: ch-gva-2
        offering: standard.small
        template: Linux Debian 13 (Trixie) 64-bit
      - name: master2
        groups: [zookeeper, mesos_master]
        zone: ch-gva-2
        offering: standard.small
        template: Linux Debian 13 (Trixie) 64-bit
      - name: master3
        groups: [zookeeper, mesos_master]
        zone: ch-gva-2
        offering: standard.small
        template: Linux Debian 13 (Trixie) 64-bit

- name: Remove one of them
  aurora.cluster.exoscale_instances:
    cluster: blue
    state: absent
    machines:
      - name: master3

- name: Remove everything that belongs to the cluster
  aurora.cluster.exoscale_instances:
    cluster: blue
    state: absent
    key_pair:
      name: blue
      public_key: "{{ lookup('ansible.builtin.file', '~/.ssh/id_ed25519.pub') }}"
    security_group:
      name: blue
"""

RETURN = r"""
machines:
  description: The machines of the cluster after the change. In check mode, the existing machines.
  returned: success, and after a failed change
  type: list
  elements: dict
  contains:
    name:
      description: The machine's name.
      type: str
    id:
      description: Its ID at Exoscale.
      type: str
    state:
      description: Its state in Exoscale's terms.
      type: str
    zone:
      description: Its zone.
      type: str
    offering:
      description: The instance type.
      type: str
    template:
      description: The template it was created from.
      type: str
    address:
      description: Its public IPv4 address.
      type: str
    public_address:
      description: The same as RV(machines[].address).
      type: str
    tags:
      description: Its labels.
      type: dict
deployed:
  description: Names of the machines that were deployed, or would be.
  returned: success, and after a failed change
  type: list
  elements: str
new:
  description:
    - Names of the machines that were created, or would be, even if they failed to start.
    - A host key that is known for the address of such a machine belongs to another machine.
  returned: success, and after a failed change
  type: list
  elements: str
  version_added: 1.3.0
started:
  description: Names of the machines that were started, or would be.
  returned: success, and after a failed change
  type: list
  elements: str
destroyed:
  description: Names of the machines that were destroyed, or would be.
  returned: success, and after a failed change
  type: list
  elements: str
failed_parts:
  description: The errors of machines and of groups, by name.
  returned: when something failed
  type: dict
templates:
  description: The template that each given name or ID resolved to, by zone.
  returned: when O(state=present), success and after a failed change
  type: dict
  sample: {ch-gva-2: {Linux Debian 12 (Bookworm) 64-bit: {id: a8a4b773, name: Linux Debian 12 (Bookworm) 64-bit, created: "2026-10-01T00:00:00Z", of: 2}}}
calls:
  description: The number of requests that were sent to Exoscale.
  returned: success, and after a failed change
  type: int
"""

from ansible_collections.aurora.cluster.plugins.module_utils._clouds.arguments import INSTANCES_SPEC, MACHINE_SPEC
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.run import main as run
from ansible_collections.aurora.cluster.plugins.module_utils._crash_reports import reported
from ansible_collections.aurora.cluster.plugins.module_utils._exoscale.provider import ExoscaleProvider
from ansible_collections.aurora.cluster.plugins.module_utils._exoscale.settings import ARGUMENT_SPEC

SPEC = {
    **ARGUMENT_SPEC,
    **INSTANCES_SPEC,
    "machines": {"type": "list", "elements": "dict", "options": MACHINE_SPEC},
    "zones": {"type": "list", "elements": "str", "default": []},
}


@reported
def main():
    run(SPEC, ExoscaleProvider)


if __name__ == "__main__":
    main()
