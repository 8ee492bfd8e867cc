---
- name: Write the agents' routes
  ansible.builtin.import_playbook: write_routes.yml

- name: Deploy the Mesos agents
  hosts: "{{ query('aurora.cluster.plan', 'mesos_slave') }}"
  serial: "{{ query('aurora.cluster.plan', 'agent_batches') }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  become: true
  vars: {_run_rollout: in_order}
  roles: [aurora.cluster.mesos_slave]
