---
- name: Report that the playbook is internal
  ansible.builtin.import_playbook: _parts/former.yml
  vars:
    _run_former: members

- name: Import the playbook
  ansible.builtin.import_playbook: _parts/members.yml
  vars:
    _run_component: "{{ component }}"
    _run_title: "{{ title }}"
