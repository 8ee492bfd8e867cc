---
- name: Report that the playbook is internal
  ansible.builtin.import_playbook: _former.yml
  vars:
    _run_former: whole

- name: Import the playbook
  ansible.builtin.import_playbook: _whole.yml
  vars:
    _run_why: "{{ why }}"
