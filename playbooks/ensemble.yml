---
- name: Report that the playbook is internal
  ansible.builtin.import_playbook: _parts/former.yml
  vars:
    _run_former: ensemble

- name: Import the playbook
  ansible.builtin.import_playbook: _parts/ensemble.yml
  vars:
    _run_step: "{{ step }}"
    _run_order: "{{ {} if _run_step | default('main') == 'main' else {'entry': _run_step | splitext | first} }}"
    _run_component: "{{ component }}"
    _run_title: "{{ title }}"
