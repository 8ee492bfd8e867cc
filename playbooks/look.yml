---
- name: Report that the playbook is internal
  ansible.builtin.import_playbook: _parts/former.yml
  vars:
    _run_former: look

- name: Import the playbook
  ansible.builtin.import_playbook: _parts/look.yml
  vars:
    _run_changes: "{{ changes }}"
    _run_components: "{{ components }}"
    _run_operation: "{{ operation }}"
    _run_planned: "{{ planned }}"
    _run_restart: "{{ restart }}"
    _run_shown: "{{ shown }}"
