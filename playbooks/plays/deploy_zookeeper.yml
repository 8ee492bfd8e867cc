---
- name: Deploy ZooKeeper
  hosts: "{{ query('aurora.cluster.plan', 'zookeeper') }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  become: true
  vars: {_run_rollout: in_order}
  roles: [aurora.cluster.zookeeper]
