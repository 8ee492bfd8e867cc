---
- name: Ask which passwords the machine has
  aurora.cluster.machine_info:
    passwords: true
  register: _common_passwords

- name: Decide which passwords change
  ansible.builtin.set_fact:
    _common_rotation: "{{ hostvars | aurora.cluster._plan_rotation(ansible_play_hosts, _common_secrets_source, _common_generated, _common_change.to_do,
      __over_tasks) }}"
  vars:
    __over_tasks: "{{ 'rotate_over_tasks' | aurora.cluster._read }}"
  run_once: true
