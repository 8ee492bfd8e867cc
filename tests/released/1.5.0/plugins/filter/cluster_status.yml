# From plugins/filter/cluster_status.yml
---
- name: Show the status
  ansible.builtin.import_playbook: aurora.cluster.status

- name: Check the work
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Fail if a route has no healthy instance
      ansible.builtin.assert:
        that: status.symptoms | selectattr('kind', 'equalto', 'route') | list | length == 0
      vars:
        status: "{{ groups | aurora.cluster.cluster_status(hostvars) }}"
