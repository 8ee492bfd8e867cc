---
DOCUMENTATION:
  name: drill
  author: The aurora.cluster authors
  version_added: 0.2.0
  short_description: Where and how the drill playbook injects a failure
  description:
    - Selects machines based on the current leader and the agent with the most tasks. The filter itself does not inject the failure.
  positional: state, groups, hostvars
  options:
    _input:
      description: The failure's name, see C(docs/operations/drill.md).
      type: str
      required: true
    state:
      description: What M(aurora.cluster.cluster_state) returned.
      type: dict
      required: true
    groups:
      description: The inventory's C(groups).
      type: dict
      required: true
    hostvars:
      description: The run's C(hostvars).
      type: dict
      required: true
EXAMPLES: |
  msg: "{{ ('agent' | aurora.cluster.drill(state, groups, hostvars)).hosts }}"
RETURN:
  _value:
    description:
      - C(title); C(hosts), the machines that fail; C(command), which makes them fail; C(lasts), the duration in
        seconds; C(led), whether to wait for a new leader; and C(observer), the machine from which to query the
        cluster. If C(hosts) is empty, skip the failure; C(row) has the reason.
    type: dict
