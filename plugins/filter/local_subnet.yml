---
DOCUMENTATION:
  name: local_subnet
  author: The aurora.cluster authors
  version_added: 0.1.0
  short_description: The subnet of a set of local machines
  description:
    - Returns the first three octets of the addresses that a set of machines on this computer gets, from V(10.64.0) to V(10.191.255).
    - The same name gives the same subnet on every computer.
  options:
    _input:
      description: The name of the set. Lowercase letters, digits and inner hyphens, at most 20 characters.
      type: str
      required: true
EXAMPLES: |
  instances_local_subnet: "{{ instances_local_cluster | aurora.cluster.local_subnet }}"
RETURN:
  _value:
    description: Three octets separated by dots.
    type: str
