---
# For this collection's own playbooks and roles: it may change with any release.
DOCUMENTATION:
  name: _deadline
  author: The aurora.cluster authors
  short_description: The next occurrence of a time of day
  description: [Internal to this collection.]
  options:
    _input:
      description: The time of day.
      type: str
      required: true
EXAMPLES: ""
RETURN:
  _value:
    description: The time in ISO 8601 format.
    type: str
