---
# For this collection's own playbooks and roles: it may change with any release.
DOCUMENTATION:
  name: _monitored_on
  author: The aurora.cluster authors
  short_description: The machines on which monitoring is installed
  description: [Internal to this collection.]
  positional: groups
  options:
    _input:
      description: The run's C(hostvars).
      type: dict
      required: true
    groups:
      description: The run's C(groups).
      type: dict
      required: true
EXAMPLES: ""
RETURN:
  _value:
    description: The machines.
    type: list
    elements: str
