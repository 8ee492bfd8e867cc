---
# The one way in which agents change. Only an operation, such as aurora.cluster.reconfigure, plans that an agent is drained and becomes a new agent.
- name: Start and update the Mesos agents
  ansible.builtin.import_playbook: agents_in_place.yml

- name: Drain and re-register the Mesos agents (canary first, then in batches)
  hosts: "{{ hostvars | default({}) | aurora.cluster.plan_hosts('mesos_slave', 'renew') }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  serial: "{{ hostvars | default({}) | aurora.cluster.setting(groups, 'mesos_slave_serial') }}"
  any_errors_fatal: true
  become: true
  pre_tasks:
    - name: Check the earlier batches
      ansible.builtin.import_tasks: tasks/check_batches.yml

    - name: Drain the agent and discard its registration
      ansible.builtin.include_role:
        name: aurora.cluster.mesos_slave
        tasks_from: leave
  tasks:
    - name: Update the Mesos agent
      ansible.builtin.import_tasks: tasks/member.yml
      vars: {_run_component: mesos_slave}

    - name: Pause before the next batch
      ansible.builtin.pause:
        seconds: "{{ aurora_cluster_pause_between_members }}"
      when: aurora_cluster_pause_between_members | default(0) | int > 0 and not ansible_check_mode
