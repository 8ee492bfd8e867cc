---
DOCUMENTATION:
  name: members
  author: The aurora.cluster authors
  version_added: 0.2.0
  short_description: Members of a component as input for the module component_health
  description:
    - The configured port comes first, then the deployed port, because a member listens on either while its port changes.
  positional: hostvars, component
  options:
    _input:
      description: Names of machines, usually of the component's group.
      type: list
      elements: str
      required: true
    hostvars:
      description: The run's C(hostvars).
      type: dict
      required: true
    component:
      description: The role.
      type: str
      required: true
EXAMPLES: |
  members: "{{ groups['mesos_master'] | aurora.cluster.members(hostvars, 'mesos_master') }}"
RETURN:
  _value:
    description: One dictionary for each machine, with C(host), C(ports) and, for schedulers, C(library_port). One with the TLS proxy also has C(proxy_port).
    type: list
