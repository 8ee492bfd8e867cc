#!/usr/bin/python
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: cloudstack_instances
version_added: 0.1.0
short_description: The machines of a cluster on a CloudStack cloud
description:
  - Creates, starts and tags the machines of a cluster, all in parallel. Missing machines are deployed and
    stopped ones are started.
  - A machine belongs to the cluster when it carries the tag C(aurora_cluster) with the value of O(cluster). Each machine gets this tag as soon as
    its deployment has begun. If a run is killed before that, the machine is recognised by its instance group. No other machine is ever changed or removed.
  - Names are looked up and checked before anything is changed, and all problems are reported together.
  - If the deployment of one machine fails, the others continue. The module then fails and names the machine and the reason; the next
    run deploys what is missing. A machine that fails to start stays stopped, and the next run starts it. A new machine in the state C(Error) is destroyed.
  - Existing machines are only destroyed with O(purge) or O(state=absent). If a machine is in an unusable state,
    the module reports it and fails without changing anything.
  - Zone, offering, template, networks and groups of an existing machine are not changed. The module warns if they differ.
    Only a machine that has never run gets another offering.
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
        description: Its groups in the inventory. They become the tag C(aurora_role), separated by commas.
        type: list
        elements: str
        default: []
      zone:
        description: The zone, by name or ID. Required when O(state=present).
        type: str
      offering:
        description: The service offering, by name or ID. Required when O(state=present).
        type: str
      template:
        description:
          - The template, by name or ID. Required when O(state=present).
          - A name is looked up among the amd64 templates of the project, then of the account, then among the provider's featured templates.
            If that owner has several of the name, the newest is used. RV(templates) shows which.
          - A template that another account has published or shared needs its ID.
        type: str
      cpus:
        description: The number of CPUs, if the offering does not set it.
        type: int
      memory:
        description: The memory in MB, if the offering does not set it.
        type: int
      cpu_mhz:
        description: The speed of a CPU in MHz, if the offering does not set it.
        type: int
      root_disk:
        description: The size of the root disk in GB. By default, it is the size in the offering or the template. A size other than the offering's is refused.
        type: int
      disk_offering:
        description: The disk offering of a data disk, by name or ID. The disk is destroyed with the machine.
        type: str
      data_disk:
        description: The size of the data disk in GB, if O(machines[].disk_offering) does not set it.
        type: int
      address:
        description: The machine's address in the first network. By default, the cloud chooses one.
        type: str
      networks:
        description: The networks, by name or ID, with the default network first. Leave it empty in a Basic zone.
        type: list
        elements: str
        default: []
      security_groups:
        description: Security groups that already exist, by name or ID, in addition to O(security_group).
        type: list
        elements: str
        default: []
      affinity_groups:
        description: Affinity groups that already exist, by name or ID.
        type: list
        elements: str
        default: []
      key_pair:
        description: The name of a key pair that already exists, instead of O(key_pair).
        type: str
      key_pairs:
        description: Additional existing key pairs. Requires CloudStack 4.17 or later, which supports several key pairs for a machine.
        type: list
        elements: str
        default: []
      user_data:
        description:
          - User data, usually for cloud-init, as plain text and not as a map. It may hold secrets, and is neither shown nor logged.
          - User data above the usual size limit is compressed with gzip, which cloud-init understands.
        type: raw
      tags:
        description: Additional tags. Tags not listed here are left unchanged.
        type: dict
        default: {}
      least_memory:
        description: The minimum memory in MB that the offering must have.
        type: int
        default: 0
  public_access:
    description:
      - How machines in isolated networks and VPC tiers are reached from outside, in a zone without security groups.
      - Missing public addresses are acquired. They get the tag C(aurora_cluster), and are released with the machines. Only these options define
        who has access. In an isolated network, the firewall of the address enforces it. In a tier, an ACL of the cluster does, which replaces
        C(default_deny). A tier with another ACL is refused.
    type: dict
    suboptions:
      method:
        description:
          - With V(port_forward), one address forwards a port to the ssh port of each machine. In the inventory, C(ansible_host=[port_forward])
            selects it.
          - With V(static_nat), each machine has its own address.
        type: str
        choices: [port_forward, static_nat]
        default: port_forward
      admin_cidrs:
        description: The networks (CIDRs) that are allowed access. Required when O(state=present).
        type: list
        elements: str
      admin_ports:
        description: With V(static_nat), the TCP ports or port ranges, such as V(31000-32000), to open to those networks.
        type: list
        elements: str
        default: ["22"]
      rules:
        description: Further ports, and the networks that are allowed to reach them. With V(static_nat), they are open on all machines.
        type: list
        elements: dict
        default: []
        version_added: 1.1.0
        suboptions:
          cidrs:
            description: The networks (CIDRs).
            type: list
            elements: str
            required: true
          ports:
            description: TCP ports, and ranges such as V(31000-32000).
            type: list
            elements: str
            required: true
          group:
            description: Required with V(port_forward). The ports are forwarded to the machine in this group, of which each network may have one.
            type: str
      peer_cidrs:
        description: Networks of the VPC that are allowed to reach all ports in a tier. The tiers of the machines always are.
        type: list
        elements: str
        default: []
        version_added: 1.1.0
      address:
        description: A public address of the account that forwards the ports, instead of a new address. It is not released with the machines.
        type: str
      first_port:
        description: The first of the forwarded ports.
        type: int
        default: 2201
      egress:
        description: Allow outgoing connections from tiers, and from an isolated network that blocks them by default. V(false) removes the cluster's rule.
        type: bool
        default: true
  project:
    description: The project of the machines, by name or ID. By default, the machines belong to the account itself.
    type: str
  expunge:
    description:
      - Expunge machines when they are destroyed, so that their disks are free immediately.
      - With V(false), or if the account has no permission to expunge, a machine is renamed to C(gone-ID-NAME) and destroyed. Its name and its
        forwarded ports are free immediately. A warning names the disks that stay.
    type: bool
    default: true
attributes:
  action_group:
    description: Set the connection once for several tasks, in C(module_defaults) with C(group/aurora.cluster.cloudstack).
    support: full
    membership: [aurora.cluster.cloudstack]
extends_documentation_fragment:
  - aurora.cluster.cloudstack
  - aurora.cluster.clouds.instances
  - aurora.cluster.common
"""

EXAMPLES = r"""
- name: Two machines, reachable by ssh from one network
  aurora.cluster.cloudstack_instances:
    cluster: blue
    key_pair:
      name: blue
      public_key: "{{ lookup('ansible.builtin.file', '~/.ssh/id_ed25519.pub') }}"
    security_group:
      name: blue
      admin_cidrs: [203.0.113.0/24]
      admin_ports: ["22", "5050", "8081"]
    machines:
      - name: mesos-master
        groups: [zookeeper, mesos_master]
        zone: zone1
        offering: Medium
        template: Debian 13
      - name: mesos-slave1
        groups: [mesos_slave]
        zone: zone1
        offering: Large
        template: Debian 13
        root_disk: 50

- name: Remove one of them
  aurora.cluster.cloudstack_instances:
    cluster: blue
    state: absent
    machines:
      - name: mesos-slave1

- name: Remove everything that belongs to the cluster
  aurora.cluster.cloudstack_instances:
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
      description: Its ID in the cloud.
      type: str
    state:
      description: Its state in the cloud's terms.
      type: str
    zone:
      description: Its zone.
      type: str
    offering:
      description: The service offering.
      type: str
    template:
      description: The template it was created from.
      type: str
    address:
      description: Its address in the default network.
      type: str
    public_address:
      description: Its public address, if it has its own.
      type: str
    ssh_address:
      description: The public address that forwards a port to it, with O(public_access.method=port_forward).
      type: str
    ssh_port:
      description: The forwarded SSH port.
      type: int
    tags:
      description: Its tags.
      type: dict
deployed:
  description: Names of the machines that were deployed, or would be.
  returned: success, and after a failed change
  type: list
  elements: str
new:
  description:
    - Names of the machines that were created, or would be, even if they failed to start.
    - Also those of an earlier run that had never started.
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
  description: The errors of machines and of the security group, by name.
  returned: when something failed
  type: dict
templates:
  description: The template that each given name or ID resolved to.
  returned: when O(state=present), success and after a failed change
  type: dict
  sample: {Debian 12: {id: a8a4b773, name: Debian 12, displaytext: Debian 12 build 2026-03-01, created: "2026-03-01T08:00:00+0000", of: 3}}
calls:
  description: The number of requests that were sent to the cloud.
  returned: success, and after a failed change
  type: int
"""

from ansible_collections.aurora.cluster.plugins.module_utils._clouds.arguments import INSTANCES_SPEC, MACHINE_SPEC
from ansible_collections.aurora.cluster.plugins.module_utils._clouds.run import main as run
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.provider import CloudStackProvider
from ansible_collections.aurora.cluster.plugins.module_utils._cloudstack.settings import ARGUMENT_SPEC
from ansible_collections.aurora.cluster.plugins.module_utils._crash_reports import reported

MACHINE = {
    **MACHINE_SPEC,
    "key_pairs": {"type": "list", "elements": "str", "default": [], "no_log": False},
    "cpus": {"type": "int"},
    "memory": {"type": "int"},
    "cpu_mhz": {"type": "int"},
    "disk_offering": {"type": "str"},
    "data_disk": {"type": "int"},
    "address": {"type": "str"},
}
RULE = {
    "cidrs": {"type": "list", "elements": "str", "required": True},
    "ports": {"type": "list", "elements": "str", "required": True},
    "group": {"type": "str"},
}
SPEC = {
    **ARGUMENT_SPEC,
    **INSTANCES_SPEC,
    "machines": {"type": "list", "elements": "dict", "options": MACHINE},
    "public_access": {
        "type": "dict",
        "options": {
            "method": {"type": "str", "choices": ["port_forward", "static_nat"], "default": "port_forward"},
            "admin_cidrs": {"type": "list", "elements": "str"},
            "admin_ports": {"type": "list", "elements": "str", "default": ["22"]},
            "rules": {"type": "list", "elements": "dict", "default": [], "options": RULE},
            "peer_cidrs": {"type": "list", "elements": "str", "default": []},
            "address": {"type": "str"},
            "first_port": {"type": "int", "default": 2201},
            "egress": {"type": "bool", "default": True},
        },
    },
    "project": {"type": "str"},
    "expunge": {"type": "bool", "default": True},
}


@reported
def main():
    run(SPEC, CloudStackProvider)


if __name__ == "__main__":
    main()
