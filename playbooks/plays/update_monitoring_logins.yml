---
# After the cluster's passwords have changed. The plan of `rotate` has no rows for monitoring.
- name: Update the monitoring credentials
  hosts: "{{ groups['cluster_monitoring'] | default('all:!all', true) }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  become: true
  vars: {_run_rollout: together}
  roles: [aurora.cluster.cluster_monitoring]
