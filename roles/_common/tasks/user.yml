---
- name: Check the controller's secrets
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/check_secrets.yml"
  when: _common_witnesses is undefined

# A user or group that is there, from LDAP too, is taken as it is.
- name: Create the user {{ _common_user_name }}
  ansible.builtin.command:
    argv: "{{ ['systemd-sysusers', '--inline'] + (['--dry-run'] if ansible_check_mode else []) + _common_user_lines }}"
  vars:
    _common_user_lines:
      - g {{ _common_user_group }} -
      - u {{ _common_user_name }} -:{{ _common_user_group }} - {{ _common_user_home }} /usr/sbin/nologin
  check_mode: "{{ false if ansible_check_mode else omit }}" # the keyword check_mode does not set this variable, and skips the task
  register: _common_user_made
  changed_when: "'Creating' in _common_user_made.stderr"
