---
- name: Deploy the Aurora clients
  hosts: "{{ query('aurora.cluster.plan', 'devtools') }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  become: true
  vars: {_run_rollout: in_order}
  roles: [aurora.cluster.devtools]
