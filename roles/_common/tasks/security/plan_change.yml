---
- name: Read the current security settings and plan the change
  ansible.builtin.set_fact:
    _common_change: "{{ hostvars | aurora.cluster.security_change(ansible_play_hosts, _common_security, _common_secrets.identity | default(''),
      _common_secrets_directory) }}"
  run_once: true
