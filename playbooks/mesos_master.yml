---
- name: Deploy the Mesos masters
  ansible.builtin.import_playbook: _parts/component.yml
  vars:
    _run_component: mesos_master
    _run_title: Mesos masters
