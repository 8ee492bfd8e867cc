---
- name: Check the controller's secrets
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/security/check_secrets.yml"
  when: _common_witnesses is undefined

- name: "Write the configuration and systemd units for {{ _common_about.title }}"
  aurora.cluster.component_files:
    role: "{{ _common_about.component }}"
