---
DOCUMENTATION:
  name: cluster_status
  author: The aurora.cluster authors
  version_added: 0.2.0
  short_description: What the playbook status shows
  description:
    - Combines the results that C(playbooks/status.yml) collects from the machines.
  positional: hostvars, backups
  options:
    _input:
      description: The inventory's C(groups).
      type: dict
      required: true
    hostvars:
      description: The run's C(hostvars).
      type: dict
      required: true
    backups:
      description: The cluster's backups, the newest last.
      type: list
      elements: path
      required: true
EXAMPLES: |
  msg: "{{ (groups | aurora.cluster.cluster_status(hostvars, [])).text | join('\n') }}"
RETURN:
  _value:
    description:
      - C(problems), the reasons why the cluster is unhealthy; C(advice), what to do about them; C(tables) with title, head and rows;
        C(facts) and C(interfaces), pairs of name and text; C(plan), the lines of the whole plan; and C(text), all
        lines for a terminal.
    type: dict
