---
# Changes that keep an agent's id and tasks. Agents that are down or new start together. Then a canary changes, then batches (mesos_slave_serial).
- name: Start Mesos agents
  hosts: "{{ hostvars | default({}) | aurora.cluster.plan_hosts('mesos_slave', 'start') }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  become: true
  tasks:
    - name: Start the Mesos agent
      ansible.builtin.import_tasks: tasks/member.yml
      vars: &agent {_run_component: mesos_slave}

- name: Update the Mesos agents (canary first, then in batches)
  hosts: "{{ hostvars | default({}) | aurora.cluster.plan_hosts('mesos_slave', 'roll') }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  serial: "{{ hostvars | default({}) | aurora.cluster.setting(groups, 'mesos_slave_serial') }}"
  any_errors_fatal: true
  become: true
  tasks:
    - name: Update the Mesos agent
      ansible.builtin.import_tasks: tasks/member.yml
      vars: *agent

    - name: Pause before the next batch
      ansible.builtin.pause:
        seconds: "{{ aurora_cluster_pause_between_members }}"
      when: aurora_cluster_pause_between_members | default(0) | int > 0 and not ansible_check_mode
