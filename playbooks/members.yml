---
- name: Report that the playbook is internal
  ansible.builtin.import_playbook: _former.yml
  vars:
    _run_former: members

- name: Import the playbook
  ansible.builtin.import_playbook: _members.yml
  vars:
    _run_component: "{{ component }}"
    _run_title: "{{ title }}"
