---
# Installs Debian's updates and reboots machines that need it: those with only an agent first, drained, then those with members of ensembles, one at a
# time. plugins/plugin_utils/_plan/machines.py decides. A run can be interrupted: the next one continues with what the machines note of it.
- name: Check that --limit is not used
  ansible.builtin.import_playbook: plays/require_all_hosts.yml
  vars:
    _run_why: >-
      The update order depends on the whole cluster. To update only some machines, list them, for example -e update_machines_only=agent1,agent2.

- name: Check the choice of machines and the deadline
  hosts: aurora_cluster
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  tasks:
    - name: Determine which machines to update
      ansible.builtin.import_tasks: plays/tasks/choose.yml
      vars:
        _run_choice: update_machines_only
        _run_choices: "{{ groups['aurora_cluster'] }}"

    # A deadline that passes during the checks still means today.
    - name: Note the time
      aurora.cluster.update_plan:
        step: start
      register: __aurora_cluster_started
      run_once: true

    - name: Check that the deadline has not passed
      ansible.builtin.fail:
        msg: Nothing has been changed. {{ __aurora_cluster_started.passed | join(' ') }} Set a later time, or do not set the variable.
      when: __aurora_cluster_started.passed | length > 0
      run_once: true

- name: Wait for the cluster lock, on request
  ansible.builtin.import_playbook: plays/await_lock.yml

- name: Find how the running cluster is secured
  ansible.builtin.import_playbook: plays/hold_back.yml

- name: Check the inventory and the machines
  ansible.builtin.import_playbook: plays/preflight.yml

- name: Gather facts from all machines
  ansible.builtin.import_playbook: plays/plan.yml
  vars:
    _run_changes: false
    _run_planned: false
    _run_shown: false

- name: Check the guard of the schedulers
  ansible.builtin.import_playbook: plays/check_guard.yml
  vars: {_run_as_deployed: true}

- name: Plan the updates
  hosts: aurora_cluster
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  become: true
  vars: &proxy
    __proxy: "{{ 'aurora_cluster_proxy' | aurora.cluster._read }}"
  tasks:
    - name: Check for updates
      aurora.cluster.update_plan:
        step: list
      environment: "{{ __proxy }}"
      register: __aurora_cluster_waiting
      when: inventory_hostname in __aurora_cluster_chosen

    - name: Plan the updates
      aurora.cluster.update_plan:
        step: plan
      vars: &asker
        # A machine whose update was interrupted may have lost the names of the others.
        __resumed: "{{ __aurora_cluster_chosen | map('extract', hostvars) | selectattr('__aurora_cluster_waiting.begun')
          | map(attribute='inventory_hostname') }}"
        __asker: "{{ ansible_play_hosts | reject('in', __resumed) | first | default(inventory_hostname) }}"
      delegate_to: "{{ __asker }}"
      register: __aurora_cluster_updates
      run_once: true

    - name: Show the plan
      aurora.cluster.show:
        lines: "{{ __aurora_cluster_updates.table }}"
      run_once: true

    - name: Name the TCP routes that lose connections
      ansible.builtin.include_tasks: plays/tasks/name_connections.yml
      when: inventory_hostname in __aurora_cluster_updates.balancers

    - name: Check what the drains mean for the jobs
      ansible.builtin.include_tasks: plays/tasks/plan_drains.yml
      vars:
        mesos_slave_drain_agents: "{{ __aurora_cluster_updates.drains | aurora.cluster.agent_names(hostvars) }}"
        __mesos_slave_drain_batches: "{{ __aurora_cluster_updates.batches }}"
      when: __aurora_cluster_updates.drains | length > 0

    - name: Refuse unsafe updates
      ansible.builtin.include_tasks: plays/tasks/refuse.yml
      vars:
        _run_refusals: "{{ __aurora_cluster_updates.refusals }}"
      when: _run_refusals | length > 0

    - name: Stop here if there is nothing to change
      ansible.builtin.meta: end_play
      when: ansible_check_mode or not __aurora_cluster_updates.to_do

    - name: Lock the cluster
      ansible.builtin.include_tasks: plays/tasks/lock.yml

    - name: Recall the services that an unfinished run has moved, and wait for them
      ansible.builtin.include_role:
        name: aurora.cluster.mesos_slave
        tasks_from: _recall_services
      vars:
        <<: *asker
        __mesos_slave_due: "{{ __resumed }}"

    - name: Record which tasks are not running
      aurora.cluster.aurora_reconciliation:
        schedulers: "{{ groups['aurora_scheduler'] | aurora.cluster.members(hostvars, 'aurora_scheduler') }}"
        masters: "{{ groups['mesos_master'] | aurora.cluster.members(hostvars, 'mesos_master') }}"
        timeout: 0
      vars: *asker
      delegate_to: "{{ __asker }}"
      register: __aurora_cluster_tasks
      run_once: true
      when: groups['aurora_scheduler'] | default([]) | length > 0 and groups['mesos_master'] | default([]) | length > 0

# No other machine is changed before the interrupted machines are healthy.
- name: Finish the interrupted updates outside the ensembles
  hosts: "{{ query('aurora.cluster.plan', 'machine_updates', 'resumed agents') }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  become: true
  vars: *proxy
  tasks: &turn
    - name: Check the earlier batches
      ansible.builtin.import_tasks: ../roles/_common/tasks/rollout/check_batches.yml

    - name: Stop here in check mode
      ansible.builtin.meta: end_play
      when: ansible_check_mode

    - name: Check whether the deadline has passed
      ansible.builtin.debug:
        msg: "{{ inventory_hostname }} was not updated because its deadline has passed. Run the same command again to update it."
      vars:
        __deadline: "{{ __aurora_cluster_updates.rows[inventory_hostname].wish.deadline }}"
      register: __aurora_cluster_late
      when: __deadline | length > 0 and now().isoformat() > __deadline

    - name: Update the machine and report any failure
      ansible.builtin.include_tasks: plays/tasks/update.yml
      when: __aurora_cluster_late is skipped # after end_host, the machine would count as lost

- name: Finish the interrupted updates of ensemble members, one at a time
  hosts: "{{ query('aurora.cluster.plan', 'machine_updates', 'resumed members') }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  serial: 1
  any_errors_fatal: true
  become: true
  vars: *proxy
  tasks: *turn

- name: Update the machines outside the ensembles (canary first, then in batches)
  hosts: "{{ query('aurora.cluster.plan', 'machine_updates', 'agents') }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  serial: "{{ hostvars | default({}) | aurora.cluster.setting(groups, 'mesos_slave_serial') }}"
  any_errors_fatal: true
  become: true
  vars: *proxy
  tasks: *turn

- name: Update the machines that host ensemble members or public load balancers, one at a time
  hosts: "{{ query('aurora.cluster.plan', 'machine_updates', 'members') }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  serial: 1
  any_errors_fatal: true
  become: true
  vars: *proxy
  tasks: *turn

- name: Check the running cluster
  ansible.builtin.import_playbook: verify.yml
