---
# For this collection's own playbooks and roles: it may change with any release.
DOCUMENTATION:
  name: _hosts_left_out
  author: The aurora.cluster authors
  short_description: The machines outside of --limit whose hosts files need new names
  description: [Internal to this collection.]
  options:
    _input:
      description: The run's C(hostvars).
      type: dict
      required: true
EXAMPLES: ""
RETURN:
  _value:
    description: Maps each machine in this run to the machines whose hosts files it writes.
    type: dict
