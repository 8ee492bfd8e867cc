---
- name: Report that the playbook is internal
  ansible.builtin.import_playbook: _former.yml
  vars:
    _run_former: save

- name: Import the playbook
  ansible.builtin.import_playbook: _save.yml
  vars:
    _run_answering: "{{ answering }}"
