# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the modules and inventories of all clouds have in common."""

from __future__ import annotations


class ModuleDocFragment:
    # A module documents `machines` itself, since what one machine can be asked for differs.
    INSTANCES = r"""
options:
  cluster:
    description:
      - The name of the cluster. It is the value of the tag C(aurora_cluster).
    type: str
    required: true
  state:
    description:
      - With V(present), the listed machines are created if necessary and started.
      - With V(absent), the machines named in O(machines) are removed. Without O(machines), the whole cluster is removed, with its security group
        and key pair.
      - The key pair is only removed if its name is O(cluster) or C(aurora-cluster-) followed by O(cluster), if its key is O(key_pair.public_key),
        and if no other machine uses it.
    type: str
    choices: [present, absent]
    default: present
  purge:
    description:
      - Remove machines of the cluster that are not in O(machines).
      - A machine of the groups C(zookeeper), C(mesos_master) or C(aurora_scheduler) is not removed by the run that creates another one in its group.
        It may be the same machine under another name, with the cluster's state on its disk.
    type: bool
    default: false
  key_pair:
    description: The ssh key pair used to log in to the machines.
    type: dict
    suboptions:
      name:
        description: Its name in the cloud.
        type: str
        required: true
      public_key:
        description:
          - The public key to register under this name. Without it, the key pair has to exist.
          - A cloud accepts each key only once. If the key is registered under another name, that key pair is used and kept.
        type: str
      public_key_file:
        description: A file with the public key, instead of O(key_pair.public_key).
        type: path
        version_added: 0.3.0
  security_group:
    description:
      - The security group of the cluster. It is created with exactly the rules that follow from these options, and every machine
        is put into it.
      - The machines of the group can reach each other on any protocol and port.
    type: dict
    suboptions:
      name:
        description: Its name in the cloud. An existing group that does not belong to this cluster is rejected.
        type: str
        required: true
      admin_cidrs:
        description: The networks (CIDRs) that are allowed to reach O(security_group.admin_ports). Required when O(state=present).
        type: list
        elements: str
      admin_ports:
        description: TCP ports, and ranges such as V(31000-32000).
        type: list
        elements: str
        default: ["22"]
      peer_cidrs:
        description: Allow traffic to all ports from these networks instead of from the group itself. Required in projects.
        type: list
        elements: str
        default: []
      rules:
        description: Further ports, and the networks that are allowed to reach them.
        type: list
        elements: dict
        default: []
        version_added: 1.0.0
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
  spread:
    description:
      - Groups of the inventory, such as V(mesos_master), whose machines are kept on different hypervisors. For each such group with at least two
        of O(machines), an anti-affinity group is created in the cloud. It is removed with the cluster.
      - A cloud refuses a machine if no hypervisor is left for it. Existing machines are not moved, but a warning is shown.
    type: list
    elements: str
    default: []
  job_timeout:
    description:
      - Time limit in seconds for all changes. When it expires, the module stops waiting and starts no new jobs. Jobs continue in the cloud, and the
        next run finds their results. For machines that the cloud is already starting, stopping or moving, the module waits half as long.
    type: int
    default: 900
  progress_file:
    description:
      - A file to which progress lines (pending jobs and elapsed time) are appended on every change and every 30 seconds.
      - It is set automatically if the module runs on the controller. The terminal then shows the lines while the task runs.
    type: path
notes:
  - While the module waits on the controller, the terminal shows the machines and the duration. The system log of the
    machine that it runs on always has the same lines. C(journalctl -f | grep _instances) shows it.
attributes:
  diff_mode:
    support: full
  platform:
    platforms: posix
"""

    # Each plugin adds the choices and defaults that differ.
    INVENTORY = r"""
requirements:
  - jmespath, for O(include) and O(exclude)
options:
  plugin:
    description: Marks the file as a configuration file for this plugin.
    type: str
    required: true
  states:
    description:
      - Machines in any other state are excluded. An empty list selects all states.
      - A machine keeps running while it is V(migrating) to another host.
      - A machine for which the cloud reports no state is included with a warning.
      - A stopped cluster member is still a member, so the default also includes V(stopped), V(starting) and V(stopping) when O(tags) contains
        V(aurora_cluster). List these states explicitly if you select the members in another way.
    type: list
    elements: str
    default: [running, migrating]
  cluster_address:
    description:
      - Sources for C(cluster_address), the address that other machines use to reach the machine. Accepts the same values as
        O(ansible_host).
    type: list
    elements: str
  hostvars_prefix:
    description: The prefix for host variable names.
    type: str
  group:
    description: The group that contains all the machines.
    type: str
  tags:
    description:
      - Machines without all of these tags are excluded. Instead of a value, a list of values may be given. The machine must have one of them.
    type: dict
    default: {}
  include:
    description:
      - A JMESPath expression over the machine as the API describes it. Machines for which it is not true are excluded.
    type: str
  exclude:
    description:
      - A JMESPath expression as in O(include). Machines for which it is true are excluded.
    type: str
  duplicate_names:
    description:
      - What to do if several machines have the same name. With V(keep), the start of the machine ID is added to each name, or a number if the machine has
        no ID, and a warning is shown. With V(refuse), duplicate names are an error.
    type: str
    choices: [keep, refuse]
    default: keep
  role_tag:
    description:
      - The key of the tag with the groups of a machine. Several groups are separated by commas, plus signs or spaces. A hyphen becomes an
        underscore in the group's name.
    type: str
    default: aurora_role
  cluster_group:
    description: The parent group of the groups named in O(role_tag).
    type: str
    default: aurora_cluster
"""
