---
- name: Report that the playbook is internal
  ansible.builtin.import_playbook: _parts/former.yml
  vars:
    _run_former: ensemble

- name: Import the playbook
  ansible.builtin.import_playbook: _parts/ensemble.yml
  vars:
    _run_order: "{{ {} if step | default('main') == 'main' else {'entry': step | splitext | first} }}"
    _run_component: "{{ component }}"
    _run_title: "{{ title }}"
