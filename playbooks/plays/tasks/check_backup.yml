---
# Before the restore of a backup, whose manifest is __aurora_cluster_saved.
- name: Include components that have lost quorum in the restore
  ansible.builtin.set_fact:
    __aurora_cluster_chosen: "{{ __aurora_cluster_chosen | aurora.cluster.backup_components(groups, hostvars) }}"
  run_once: true

- name: Compute the checksums of the backup files
  ansible.builtin.stat:
    path: "{{ __aurora_cluster_saved_in }}/{{ item }}"
    checksum_algorithm: sha256
  loop: "{{ __aurora_cluster_saved.files | list }}"
  register: __got_files
  delegate_to: localhost
  vars:
    ansible_connection: local
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
    ansible_become: false
  become: false
  run_once: true

- name: Check what the restore would cost
  vars:
    __name: "{{ groups | aurora.cluster.cluster_name(hostvars) }}"
    __running: "{{ __aurora_cluster_running | aurora.cluster._describe_running(__aurora_cluster_saved, __aurora_cluster_chosen, __lost) }}"
    __lost: "{{ __aurora_cluster_plan.recovery.lost }}"
  block:
    - name: Fail if the backup is unsuitable or running jobs would be lost
      ansible.builtin.include_tasks: refuse.yml
      vars:
        _run_refusals: "{{ __reasons | flatten }}"
        __reasons:
          - "{{ __aurora_cluster_saved | aurora.cluster.backup_problems(__got_files.results, groups, hostvars, __name, __aurora_cluster_chosen) }}"
          - "{{ [__running ~ ' ' ~ __remedy] if __running and not 'restore_over_tasks' | aurora.cluster._read else [] }}"
        __remedy: "To restore anyway, add -e restore_over_tasks=true: only tasks that are in the backup will keep running."
      when: _run_refusals | length > 0

    - name: Name the running jobs that the backup lacks
      aurora.cluster.show:
        lines: "{{ [__running] }}"
      when: __running | length > 0
      run_once: true
