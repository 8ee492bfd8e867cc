---
- name: Replace the passwords on the controller, and keep the old ones
  ansible.builtin.set_fact:
    _common_renewed: "{{ _common_rotation | aurora.cluster._replace_passwords(_common_secrets_options) }}"
  changed_when: true
  run_once: true
