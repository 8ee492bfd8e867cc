---
# After plan.yml. With `_run_all_exporters`, every machine's node exporter is checked.
- name: Deploy the node exporters
  hosts: "{{ 'aurora_cluster' if _run_all_exporters | default(false) else query('aurora.cluster.plan', 'exporters') }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  become: true
  tasks:
    - name: Install and start the node exporter
      ansible.builtin.include_role:
        name: aurora.cluster.cluster_monitoring
        tasks_from: machine
        rolespec_validate: false # preflight has

- name: Deploy monitoring
  hosts: "{{ query('aurora.cluster.plan', 'cluster_monitoring') }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  become: true
  vars: {_run_rollout: in_order}
  roles: [aurora.cluster.cluster_monitoring]
