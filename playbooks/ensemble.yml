---
- name: Report that the playbook is internal
  ansible.builtin.import_playbook: _former.yml
  vars:
    former: ensemble

- name: Import the playbook
  ansible.builtin.import_playbook: _ensemble.yml
  vars:
    _run_step: "{{ step }}"
