---
# Once preflight or a status has seen the machines: one that monitors the cluster goes on doing so, though the inventory does not name it.
- name: Detect the monitoring machine
  hosts: "{{ 'all:!all' if groups['cluster_monitoring'] | default([]) else query('aurora.cluster.plan', 'monitors') }}"
  gather_facts: false
  strategy: ansible.builtin.linear # another one does not group hosts
  tags: [always]
  tasks:
    - name: Add the machine to the cluster_monitoring group
      ansible.builtin.group_by:
        key: cluster_monitoring
      changed_when: false
