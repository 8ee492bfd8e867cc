---
# After look.yml. `_run_monitors` are the machines whose monitoring is updated, and `_run_exporter_hosts` are the machines that get a node exporter.
- name: Deploy monitoring
  hosts: "{{ ([__exporters, __monitors] | reject('string') | flatten | unique) | default('all:!all', true) }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  become: true
  vars:
    # Each is a list, or a pattern that matches nothing.
    __exporters: "{{ _run_exporter_hosts | default(hostvars | default({}) | aurora.cluster._hosts_needing_exporter)
      if groups['cluster_monitoring'] | default([]) else [] }}"
    __monitors: "{{ _run_monitors | default(hostvars | default({}) | aurora.cluster.plan_hosts('cluster_monitoring', ['start', 'roll'])) }}"
  tasks:
    - name: Install and start the node exporter
      ansible.builtin.include_role:
        name: aurora.cluster.cluster_monitoring
        tasks_from: machine
        rolespec_validate: false # preflight has
      when: __exporters is not string and inventory_hostname in __exporters

    - name: Install, configure and start monitoring
      ansible.builtin.include_role:
        name: aurora.cluster.cluster_monitoring
        tasks_from: _turn
        apply: {any_errors_fatal: true}
      when: __monitors is not string and inventory_hostname in __monitors
