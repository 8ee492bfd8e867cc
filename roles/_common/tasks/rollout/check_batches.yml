---
# Despite any_errors_fatal, Ansible continues with the next batch and the next play after a machine became unreachable.
- name: Stop if an earlier batch has lost a machine
  ansible.builtin.fail:
    msg: >-
      {{ ansible_play_hosts_all | difference(ansible_play_hosts) | sort | join(', ') }} failed or became unreachable; see the error above.
      The remaining machines were not changed. Fix the error and run the same command again.
  when: ansible_play_hosts | length < ansible_play_hosts_all | length
  run_once: "{{ _common_in_step | default(true) }}"
