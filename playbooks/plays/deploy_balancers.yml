---
- name: Deploy the load balancers
  hosts: "{{ query('aurora.cluster.plan', 'cluster_balancer') }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  become: true
  vars: {_run_rollout: in_order}
  roles: [aurora.cluster.cluster_balancer]
