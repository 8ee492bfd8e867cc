---
# Before the stop, so that neither a slow copy nor a full disk causes an outage. `_run_restored` are the components that get the backup.
- name: Unpack the backup
  any_errors_fatal: false # all machines must get to the cleanup
  block:
    - name: Unpack the backup beside the current state
      ansible.builtin.include_role:
        name: aurora.cluster._common
        tasks_from: state/unpack
      vars:
        _common_saved_in: "{{ __aurora_cluster_source.path }}"
        _common_checks_room: true
      loop: &own "{{ _run_restored | select('in', group_names) }}"
      loop_control: {loop_var: _common_component}

    - name: Record that the backup is unpacked
      ansible.builtin.set_fact:
        __aurora_cluster_unpack_error: ""
  rescue:
    - name: Record why the backup is not unpacked
      ansible.builtin.set_fact:
        __aurora_cluster_unpack_error: "{{ inventory_hostname }}: {{ ansible_failed_result.stderr | default('', true) or ansible_failed_result.msg }}"

- name: Collect the errors
  ansible.builtin.set_fact:
    __aurora_cluster_unpack_errors: "{{ __failed + __lost }}"
  vars:
    __failed: "{{ ansible_play_hosts | map('extract', hostvars, '__aurora_cluster_unpack_error') | select | list }}"
    __lost: "{{ ansible_play_hosts_all | difference(ansible_play_hosts) | map('regex_replace', '$', ': is unreachable.') | list }}"
  run_once: true

- name: Give up the restore
  when: __aurora_cluster_unpack_errors | length > 0
  block:
    - name: Remove what was unpacked
      ansible.builtin.include_role:
        name: aurora.cluster._common
        tasks_from: state/discard
        apply: {ignore_errors: true} # a broken disk must not hide the report, or keep the lock
      loop: *own
      loop_control: {loop_var: _common_component}

    - name: Unlock the cluster
      ansible.builtin.import_tasks: release_lock.yml

    - name: Report why the backup is not unpacked
      ansible.builtin.fail:
        msg: >-
          No daemon was stopped, and no state was replaced, because the backup cannot be unpacked. {{ __aurora_cluster_unpack_errors | join(' ') }}
          See the error above.
      run_once: true
