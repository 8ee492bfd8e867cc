---
- name: Deploy the Aurora schedulers
  ansible.builtin.import_playbook: _parts/component.yml
  vars:
    _run_component: aurora_scheduler
    _run_title: Aurora schedulers
