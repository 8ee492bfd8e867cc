---
- name: Deploy the Aurora schedulers
  hosts: "{{ query('aurora.cluster.plan', 'aurora_scheduler') }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  become: true
  vars: {_run_rollout: in_order}
  roles: [aurora.cluster.aurora_scheduler]
