---
DOCUMENTATION:
  name: local_bridge
  author: The aurora.cluster authors
  version_added: 0.1.0
  short_description: The bridge of a set of local machines
  description:
    - Returns the name of the network interface that the set's machines are attached to. It fits the kernel's limit of 15 characters.
  options:
    _input:
      description: The name of the set. Lowercase letters, digits and inner hyphens, at most 20 characters.
      type: str
      required: true
EXAMPLES: |
  bridge: "{{ instances_local_cluster | aurora.cluster.local_bridge }}"
RETURN:
  _value:
    description: The interface's name.
    type: str
