---
DOCUMENTATION:
  name: cluster_plan
  author: The aurora.cluster authors
  version_added: 0.2.0
  short_description: The plan of a run, from the facts about the machines
  description:
    - Compares the facts that the roles' entry point C(look) gathered with the inventory, and gives each machine and component one state.
    - The states are V(same), V(repair), V(start), V(restart), V(install), V(new), V(left) or V(refused).
    - Changes nothing and sends no requests.
  positional: groups, hosts, components, restart, operation, gone
  options:
    _input:
      description: The run's C(hostvars).
      type: dict
      required: true
    groups:
      description: The inventory's C(groups).
      type: dict
      required: true
    hosts:
      description: The machines whose facts were gathered.
      type: list
      elements: str
      required: true
    components:
      description: The components whose facts were gathered.
      type: list
      elements: str
      required: true
    restart:
      description: Components to restart without any other change, each with the reason.
      type: dict
    operation:
      description: The operation that is carried out, V(resize) or V(reconfigure). An operation may make changes that a plain run refuses.
      type: str
      default: ""
    gone:
      description: Whether members that count towards a quorum, but are not in the inventory, are gone for good.
      type: bool
      default: false
EXAMPLES: |
  plan: "{{ hostvars | aurora.cluster.cluster_plan(groups, ansible_play_hosts, ['zookeeper']) }}"
RETURN:
  _value:
    description: >-
      C(rows); the same as a C(table) of text; the C(refusals); C(to_do), whether there is anything to do; the
      programs that are C(installed) and C(lacking) on each machine; C(then_installed), the programs that are
      installed once new members have theirs; the machines whose C(hosts_files) differ; and the ids of
      C(copied_agents).
    type: dict
