---
- name: Report that the playbook is internal
  ansible.builtin.import_playbook: _parts/former.yml
  vars:
    _run_former: whole

- name: Import the playbook
  ansible.builtin.import_playbook: _parts/whole.yml
  vars:
    _run_why: "{{ why }}"
