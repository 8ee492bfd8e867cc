---
# Makes daemons and machines fail on purpose, one failure after another, and tells what the cluster made of each. Every failure that lasts is
# undone by the machine that has it, whatever becomes of this run.
- name: Check that --limit is not used
  ansible.builtin.import_playbook: plays/require_all_hosts.yml
  vars:
    _run_why: Any machine may be a leader, so a drill needs the whole cluster.

- name: Require confirmation
  hosts: localhost,all
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Read the list of failures to inject
      ansible.builtin.import_tasks: plays/tasks/choose.yml
      vars:
        _run_choice: drill_failures
        _run_choices: "{{ _run_usual + ['reboot'] }}"
        _run_usual: [zookeeper-leader, master-leader, scheduler-leader, scheduler, agent, cut-off, zookeeper-majority, disk]

    - name: Require confirmation
      ansible.builtin.import_tasks: plays/tasks/confirm.yml
      vars:
        _run_loss: >-
          This drill deliberately injects failures into the cluster: {{ __aurora_cluster_chosen | join(', ') }}.
          {{ 'The reboot will kill all tasks, and Aurora will reschedule them.' if 'reboot' in __aurora_cluster_chosen else 'Running tasks should survive.' }}
      when: not ansible_check_mode

- name: Check that the drill affects only cluster machines
  hosts: aurora_cluster
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  tasks:
    - name: Read every machine's boot ID and PID namespace
      ansible.builtin.command:
        argv: &computer [sh, -c, cat /proc/sys/kernel/random/boot_id && readlink /proc/self/ns/pid]
      register: __got_machine
      changed_when: false
      check_mode: false

    - name: Read the controller's boot ID and PID namespace
      ansible.builtin.command:
        argv: *computer
      register: __got_controller
      changed_when: false
      check_mode: false
      delegate_to: localhost
      vars:
        ansible_connection: local
        ansible_python_interpreter: "{{ ansible_playbook_python }}"
        ansible_become: false
      run_once: true

    - name: Fail if a machine is the controller or is not managed over SSH
      ansible.builtin.fail:
        msg: >-
          Nothing has been changed. {{ inventory_hostname }} {{ 'is the controller' if __got_machine.stdout == __got_controller.stdout
          else 'is not managed over SSH' }}. Run drills only on remote machines that are safe to disrupt.
      when: __got_machine.stdout == __got_controller.stdout or ansible_connection | default('ssh') not in ['ssh', 'ansible.builtin.ssh']

- name: Wait for the cluster lock, on request
  ansible.builtin.import_playbook: plays/await_lock.yml

- name: Write no secrets
  ansible.builtin.import_playbook: plays/begin_reading.yml

- name: Query every machine
  ansible.builtin.import_playbook: plays/gather_status.yml

- name: Let later plays write secrets
  ansible.builtin.import_playbook: plays/end_reading.yml

- name: Check that the cluster is healthy
  hosts: localhost,all
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Check the cluster
      block:
        - name: Fail unless the cluster is healthy
          ansible.builtin.fail:
            msg: |-
              Nothing has been changed. A drill needs a healthy cluster:
              {% for problem in __aurora_cluster_status.problems %}
              - {{ problem }}
              {% endfor %}
          when: __aurora_cluster_status.problems | length > 0
          run_once: true

        - name: Refuse failures that would lose data
          ansible.builtin.fail:
            msg: "Nothing has been changed. {{ __dangers | join('\n') }}"
          vars:
            __dangers: "{{ __aurora_cluster_chosen | aurora.cluster._drill_dangers(hostvars, groups) }}"
          when: __dangers | length > 0
          run_once: true
      always:
        - name: Release the lock after a failure
          ansible.builtin.include_tasks: plays/tasks/release_lock.yml
          when: ansible_play_batch | length == 0
          run_once: true

- name: Check the guard of the schedulers
  ansible.builtin.import_playbook: plays/check_guard.yml
  vars: {_run_as_deployed: true}

- name: Run the drill
  hosts: aurora_cluster
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  become: true
  vars:
    __timeout: 300
    __members: "{{ groups | aurora.cluster.cluster_members(hostvars) }}"
    __targets: "{{ hostvars | aurora.cluster._route_targets(groups, __aurora_cluster_routes.healthy | default({})) }}"
  tasks:
    - name: Lock the cluster
      ansible.builtin.include_tasks: plays/tasks/lock.yml
      when: not ansible_check_mode

    - name: Inject each failure
      ansible.builtin.include_tasks: plays/tasks/drill.yml
      loop: "{{ __aurora_cluster_chosen }}"
      loop_control:
        loop_var: __failure
      # None after one that the cluster did not make good.
      when: __aurora_cluster_drills | default([]) | map(attribute='problems') | flatten | length == 0

    - name: Show the results
      aurora.cluster.show:
        lines: "{{ __aurora_cluster_drills | aurora.cluster.drill_table(hostvars | aurora.cluster._routes(groups) | length > 0) }}"
      run_once: true
      when: not ansible_check_mode

    - name: Unlock the cluster
      ansible.builtin.import_tasks: plays/tasks/release_lock.yml

    - name: Fail if the drill found problems
      ansible.builtin.fail:
        msg: "{{ __problems | join('\n') }}"
      vars:
        __problems: "{{ __aurora_cluster_drills | default([]) | map(attribute='problems') | flatten }}"
      when: __problems | length > 0
      run_once: true
