---
- name: Deploy the Mesos masters
  hosts: "{{ query('aurora.cluster.plan', 'mesos_master') }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  become: true
  vars: {_run_rollout: in_order}
  roles: [aurora.cluster.mesos_master]
