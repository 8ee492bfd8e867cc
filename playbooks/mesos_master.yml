---
- name: Check the machines, plan the changes and write the hosts files
  ansible.builtin.import_playbook: plays/prepare.yml
  vars:
    _run_components: [mesos_master]

- name: Deploy the Mesos masters
  hosts: "{{ query('aurora.cluster.plan', 'mesos_master') }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  become: true
  vars: {_run_rollout: in_order}
  roles: [aurora.cluster.mesos_master]

- name: Check the Mesos masters
  ansible.builtin.import_playbook: verify.yml
  vars:
    _run_components: [mesos_master]
