---
# Writes a backup of what ZooKeeper, the Mesos masters and the Aurora schedulers hold into a directory on the controller.
- name: Check that --limit is not used
  ansible.builtin.import_playbook: plays/require_all_hosts.yml
  vars:
    _run_why: Backups are taken from the leaders, and any machine may be a leader.

- name: Write no secrets
  ansible.builtin.import_playbook: plays/begin_reading.yml

- name: Wait for the cluster lock, on request
  ansible.builtin.import_playbook: plays/await_lock.yml

- name: Query every machine
  ansible.builtin.import_playbook: plays/gather_status.yml
  vars: {_run_only_daemons: true}

- name: Check that at least one machine is reachable
  hosts: localhost,all
  gather_facts: false
  any_errors_fatal: true
  tasks:
    # The plays after this one would have no hosts, which is no error for Ansible, nor for the timer that makes a backup every night.
    - name: Fail if all machines are unreachable
      ansible.builtin.fail:
        msg: Nothing has been changed. No backup was made because all machines are unreachable ({{ groups['aurora_cluster'] | join(', ') }}).
      when: groups['aurora_cluster'] | difference(hostvars | aurora.cluster._unreachable_hosts) | length == 0
      run_once: true

- name: Lock the cluster
  # A machine that is down is no reason to have no backup. Without somebody who leads there is none.
  hosts: &answering "aurora_cluster{{ hostvars | default({}) | aurora.cluster._unreachable_hosts | map('regex_replace', '^', ':!') | join }}"
  gather_facts: false
  strategy: ansible.builtin.linear # each machine looks at what the others have answered
  any_errors_fatal: true
  become: true
  tasks:
    - name: Acquire the lock
      ansible.builtin.import_tasks: plays/tasks/lock.yml
      vars:
        __needs_secrets: false # it changes nothing in the cluster
      when: not ansible_check_mode

    # Such backups would push the good ones out of backup_keep.
    - name: Check the leaders' files
      aurora.cluster.cluster_backup:
        step: check
      register: __got_damage
      run_once: true

    - name: Check that the leaders' files are not damaged
      ansible.builtin.include_tasks: plays/tasks/refuse.yml
      vars:
        _run_refusals: "{{ __got_damage.refusals }}"
      when: _run_refusals | length > 0

- name: Back up the cluster
  ansible.builtin.import_playbook: plays/take_backup.yml
  vars:
    _run_answering: *answering

- name: Finish the run
  hosts: *answering
  gather_facts: false
  strategy: ansible.builtin.linear
  tasks:
    - name: Name the directories that the backup leaves out
      ansible.builtin.debug:
        msg: "The backup leaves out the directories of job roles, so save them separately: {{ item.directories | join(', ') }}"
      loop: "{{ none | aurora.cluster._agent_directories(__first_agent, hostvars) }}"
      loop_control: {label: directories}
      vars:
        __first_agent: "{{ (groups['mesos_slave'] | default([]))[:1] }}" # each agent gives the directories of all
      run_once: true

    - name: Unlock the cluster
      ansible.builtin.import_tasks: plays/tasks/release_lock.yml

- name: Let later plays write secrets
  ansible.builtin.import_playbook: plays/end_reading.yml
