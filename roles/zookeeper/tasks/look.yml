---
- name: Gather facts about the ZooKeeper server
  ansible.builtin.import_role:
    name: aurora.cluster._common
    tasks_from: daemon/facts
  vars:
    _common_about: "{{ __zookeeper_about }}"
