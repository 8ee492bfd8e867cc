---
# For this collection's own playbooks and roles: it may change with any release.
DOCUMENTATION:
  name: _components
  author: The aurora.cluster authors
  short_description: The components of a cluster, in the order in which they start
  description: [Internal to this collection.]
  options:
    _input:
      description: V(all) components, those with V(daemons), the V(ensembles), whose members elect a leader, or the V(services) without a play of their own.
      type: str
      required: true
EXAMPLES: ""
RETURN:
  _value:
    description: The names.
    type: list
