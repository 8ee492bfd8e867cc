---
# The one way in which agents change: those that are down or new at once, then a canary, then batches (mesos_slave_serial). Those that have to
# become new agents, which only aurora.cluster.reconfigure plans, are drained first.
- name: Start Mesos agents
  hosts: "{{ hostvars | default({}) | aurora.cluster.plan_hosts('mesos_slave', 'start') }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  become: true
  tasks:
    - name: Start the Mesos agent
      ansible.builtin.import_tasks: tasks/member.yml
      vars: &agent {component: mesos_slave}

- name: Update the Mesos agents (canary first, then in batches)
  hosts: "{{ hostvars | default({}) | aurora.cluster.plan_hosts('mesos_slave', 'roll') }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  serial: "{{ hostvars | default({}) | aurora.cluster.setting(groups, 'mesos_slave_serial') }}"
  any_errors_fatal: true
  become: true
  tasks: &turn
    - name: Update the Mesos agent
      ansible.builtin.import_tasks: tasks/member.yml
      vars: *agent

    - name: Pause before the next batch
      ansible.builtin.pause:
        seconds: "{{ aurora_cluster_pause_between_members }}"
      when: aurora_cluster_pause_between_members | default(0) | int > 0 and not ansible_check_mode

- name: Drain and re-register the Mesos agents (canary first, then in batches)
  hosts: "{{ hostvars | default({}) | aurora.cluster.plan_hosts('mesos_slave', 'renew') }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  serial: "{{ hostvars | default({}) | aurora.cluster.setting(groups, 'mesos_slave_serial') }}"
  any_errors_fatal: true
  become: true
  pre_tasks:
    - name: Drain the agent and discard its registration
      ansible.builtin.include_role:
        name: aurora.cluster.mesos_slave
        tasks_from: leave
  tasks: *turn
