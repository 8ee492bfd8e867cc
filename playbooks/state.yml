---
- name: Report that the playbook is internal
  ansible.builtin.import_playbook: _parts/former.yml
  vars:
    _run_former: state

- name: Import the playbook
  ansible.builtin.import_playbook: _parts/state.yml
  vars:
    _run_timeout: "{{ 'status_timeout' | aurora.cluster._read }}"
