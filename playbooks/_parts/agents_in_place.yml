---
# Changes that keep an agent's id and tasks. Agents that are down or new start together. Then a canary changes, then batches (mesos_slave_serial).
# Harmless files, such as the routes, go to all agents together. A play of their own would cost each run of site.yml its time.
- name: Start Mesos agents, and update their routes
  hosts: "{{ hostvars | default({}) | aurora.cluster.plan_hosts('mesos_slave', ['start', 'write'] if __deploys else 'start') }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  become: true
  vars: &step
    __deploys: "{{ _run_step | default('main') == 'main' }}" # another step may restart the agent
  tasks:
    - name: Write the files that need no restart
      aurora.cluster.component_files:
        role: mesos_slave
      when: &only_written inventory_hostname in __aurora_cluster_plan.only_written

    - name: Skip the agents that need nothing else
      ansible.builtin.meta: end_host
      when: *only_written

    - name: Start the Mesos agent
      ansible.builtin.import_tasks: tasks/member.yml
      vars: &agent {_run_component: mesos_slave}

- name: Update the Mesos agents (canary first, then in batches)
  hosts: "{{ hostvars | default({}) | aurora.cluster.plan_hosts('mesos_slave', 'roll' if __deploys else ['roll', 'write']) }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  serial: "{{ hostvars | default({}) | aurora.cluster.setting(groups, 'mesos_slave_serial') }}"
  any_errors_fatal: true
  become: true
  vars: *step
  tasks:
    - name: Check the earlier batches
      ansible.builtin.import_tasks: tasks/check_batches.yml

    - name: Update the Mesos agent
      ansible.builtin.import_tasks: tasks/member.yml
      vars: *agent

    - name: Pause before the next batch
      ansible.builtin.pause:
        seconds: "{{ aurora_cluster_pause_between_members }}"
      when: aurora_cluster_pause_between_members | default(0) | int > 0 and not ansible_check_mode
