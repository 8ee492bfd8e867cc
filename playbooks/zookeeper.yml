---
- name: Deploy ZooKeeper
  ansible.builtin.import_playbook: _component.yml
  vars:
    _run_component: zookeeper
    _run_title: ZooKeeper
