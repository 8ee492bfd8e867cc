---
- name: Check the machines, plan the changes and write the hosts files
  ansible.builtin.import_playbook: plays/prepare.yml
  vars:
    _run_components: [aurora_scheduler]

- name: Deploy the Aurora schedulers
  hosts: "{{ query('aurora.cluster.plan', 'aurora_scheduler') }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  become: true
  vars: {_run_rollout: in_order}
  roles: [aurora.cluster.aurora_scheduler]

- name: Check the Aurora schedulers
  ansible.builtin.import_playbook: verify.yml
  vars:
    _run_components: [aurora_scheduler]
