---
- name: Check the machines, plan the changes and write the hosts files
  ansible.builtin.import_playbook: plays/prepare.yml
  vars:
    _run_components: [zookeeper]

- name: Deploy ZooKeeper
  hosts: "{{ query('aurora.cluster.plan', 'zookeeper') }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  become: true
  vars: {_run_rollout: in_order}
  roles: [aurora.cluster.zookeeper]

- name: Check ZooKeeper
  ansible.builtin.import_playbook: verify.yml
  vars:
    _run_components: [zookeeper]
