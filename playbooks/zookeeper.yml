---
- name: Deploy ZooKeeper
  ansible.builtin.import_playbook: _parts/component.yml
  vars:
    _run_component: zookeeper
    _run_title: ZooKeeper
