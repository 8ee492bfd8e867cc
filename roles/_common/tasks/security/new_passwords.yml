---
# The next look into the directory makes what is missing there.
- name: Remove the old passwords from the controller
  ansible.builtin.file:
    path: "{{ _common_secrets_directory | expanduser | realpath }}/{{ __item }}"
    state: absent
  loop: "{{ _common_new_passwords }}"
  loop_control: {loop_var: __item}
  delegate_to: localhost
  vars:
    ansible_connection: local
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
    ansible_become: false
  become: false
  run_once: true
