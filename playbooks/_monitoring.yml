---
# After _look.yml. `monitors` are the machines whose monitoring is updated, and `exporter_hosts` are the machines that get a node exporter.
- name: Expose machine metrics to Prometheus
  hosts: "{{ groups['cluster_monitoring'] | default([])
    | ternary(exporter_hosts | default(hostvars | default({}) | aurora.cluster._hosts_needing_exporter), 'all:!all') }}"
  gather_facts: false
  strategy: ansible.builtin.free
  become: true
  tasks:
    - name: Install and start the node exporter
      ansible.builtin.include_role:
        name: aurora.cluster.cluster_monitoring
        tasks_from: machine
        rolespec_validate: false # preflight has

- name: Install, configure and start monitoring
  hosts: "{{ monitors | default(hostvars | default({}) | aurora.cluster.plan_hosts('cluster_monitoring', ['start', 'roll'])) | default('all:!all', true) }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  become: true
  tasks:
    - name: Install, configure and start monitoring
      ansible.builtin.include_role:
        name: aurora.cluster.cluster_monitoring
