---
# Takes agents out of the cluster for good: -e machines=agent3,agent4.
- name: Write no secrets
  ansible.builtin.import_playbook: plays/begin_reading.yml

- name: Check that the inventory has Mesos masters
  ansible.builtin.import_playbook: plays/require_masters.yml

- name: Gather facts about the Mesos masters
  ansible.builtin.import_playbook: plays/plan.yml
  vars:
    _run_components: [mesos_master]
    _run_changes: true
    _run_planned: false

- name: Drain the Mesos agents being removed
  hosts: "{{ query('aurora.cluster.plan', 'lock_holders', '__aurora_cluster_plan') }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  become: true
  tasks:
    - name: Read the list of target machines
      ansible.builtin.import_tasks: plays/tasks/machines.yml

    - name: Check that the machines are in the inventory
      ansible.builtin.include_tasks: plays/tasks/refuse.yml
      vars:
        __missing: "{{ __aurora_cluster_machines | difference(groups['all']) }}"
        _run_refusals:
          - >-
            {{ __missing | join(', ') }}: not in the inventory, so this run cannot stop the Mesos agent there. Add the machine back to the inventory, run this
            playbook again, and only then remove it.
      when: __missing | length > 0

    - name: Check what the drains mean for the jobs
      ansible.builtin.include_tasks: plays/tasks/plan_drains.yml
      vars:
        __mesos_slave_together: true
        mesos_slave_drain_agents: "{{ __aurora_cluster_machines | aurora.cluster.agent_names(hostvars) }}"

    - name: Drain the agents and wait until no tasks remain
      ansible.builtin.include_role:
        name: aurora.cluster.mesos_slave
        tasks_from: drain
      vars:
        __mesos_slave_planned: true
        mesos_slave_drain_agents: "{{ __aurora_cluster_machines | aurora.cluster.agent_names(hostvars) }}"

- name: Remove Mesos agents
  hosts: "{{ query('aurora.cluster.plan', 'chosen_machines') }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  become: true
  vars:
    __local: "{{ ['cluster_balancer'] | intersect(group_names) if 'cluster_balancer_local' | aurora.cluster._read else [] }}"
  tasks:
    - name: Deregister and stop the agent
      ansible.builtin.include_role:
        name: aurora.cluster.mesos_slave
        tasks_from: absent
      vars:
        __mesos_slave_planned: true

    - name: Uninstall the load balancer that served only the agent's tasks
      ansible.builtin.include_role:
        name: aurora.cluster.cluster_balancer
        tasks_from: uninstall
      when: __local | length > 0

    - name: Record that the machine is leaving the cluster
      ansible.builtin.set_fact:
        __aurora_cluster_left: true
      when: group_names | intersect('all' | aurora.cluster._components) | difference(__local) == ['mesos_slave']

- name: Stop monitoring the removed agents
  hosts: "{{ groups['cluster_monitoring'] | default(groups['devtools'] | default([]), true) | default('all:!all', true) }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  ignore_unreachable: true
  become: true
  tasks:
    - name: Remove the agents from the targets of Prometheus
      ansible.builtin.include_role:
        name: aurora.cluster.cluster_monitoring
        tasks_from: _remove_targets
        rolespec_validate: false
      vars:
        __cluster_monitoring_removed: "{{ hostvars.values() | selectattr('__aurora_cluster_machines', 'defined') | map(attribute='__aurora_cluster_machines')
          | first | default([]) }}"

- name: Remove departing machines from the hosts files
  ansible.builtin.import_playbook: hosts.yml
  vars:
    hosts_leaving: "{{ hostvars.values() | selectattr('__aurora_cluster_left', 'defined') | map(attribute='inventory_hostname') }}"

- name: Finish the run
  ansible.builtin.import_playbook: plays/unlock.yml

- name: Let later plays write secrets
  ansible.builtin.import_playbook: plays/end_reading.yml
