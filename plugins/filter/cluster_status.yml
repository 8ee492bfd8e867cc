---
DOCUMENTATION:
  name: cluster_status
  author: The aurora.cluster authors
  version_added: 0.2.0
  short_description: The result of the playbook status, for scripts
  description:
    - Returns what the playbook C(aurora.cluster.status) has found earlier in the same command. The filter itself queries no machine.
    - The texts are for people, and may change with any release. So may the keys that are not listed here.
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
      description: The directories of the existing backups. The text and the advice name the newest one.
      type: list
      elements: str
      default: []
EXAMPLES: |
  - name: Show the status
    ansible.builtin.import_playbook: aurora.cluster.status

  - name: Check the work
    hosts: localhost
    gather_facts: false
    tasks:
      - name: Fail if a route has no healthy instance
        ansible.builtin.assert:
          that: status.symptoms | selectattr('kind', 'equalto', 'route') | list | length == 0
        vars:
          status: "{{ groups | aurora.cluster.cluster_status(hostvars) }}"
RETURN:
  _value:
    description: The status.
    type: dict
    contains:
      headline:
        description: The first line of the status.
        type: str
        version_added: 1.4.0
      problems:
        description: Why the cluster is unhealthy. The playbook fails unless this list is empty.
        type: list
        elements: str
      advice:
        description: The steps against these problems, in their order.
        type: list
        elements: str
      symptoms:
        description: All signs that the work suffers. They make the playbook fail only with C(status_fail_on_symptoms).
        type: list
        elements: dict
        version_added: 1.4.0
        contains:
          kind:
            description: V(route), V(requests), V(inactive_agent), V(awaited_agent), V(crashing) or V(waiting).
            type: str
          text:
            description: The line that the playbook prints.
            type: str
          job:
            description: C(ROLE/ENVIRONMENT/NAME), or empty for an agent.
            type: str
          machine:
            description: The balancer or the agent. Empty for the other kinds.
            type: str
          route:
            description: The route's name, or empty.
            type: str
      unchecked:
        description: What could not be asked about the work, and why. There may be more symptoms unless this list is empty.
        type: list
        elements: str
        version_added: 1.4.0
      warnings:
        description: The warnings below the first lines.
        type: list
        elements: str
      machines:
        description: Each machine by name, with C(address), C(state) and C(components).
        type: dict
      components:
        description: Each component by name, with C(versions) by machine, C(leaders) and C(followers).
        type: dict
      agents:
        description: Each agent by name, with C(id), C(active), C(drained), the number of C(tasks), and the resources that it C(has) and has C(used).
        type: dict
      routes:
        description:
          - Each route by name, with C(address), C(job), and the C(instances) that are healthy at every balancer. These are V(null) if unknown.
          - Its C(responses) of the last minute are V(null) for TCP, or if unknown. They have their C(count), and the C(errors) with status 500 or above.
            C(median_ms) is an upper limit of the median time. It is V(null) above 10 seconds, or without responses.
        type: dict
      certificates:
        description: Each deployed certificate with C(machine), C(path) and the date on which it C(expires), the earliest first.
        type: list
        elements: dict
      backup_problem:
        description: Empty unless the nightly backup has a problem.
        type: str
      text:
        description: The lines that the playbook prints.
        type: list
        elements: str
