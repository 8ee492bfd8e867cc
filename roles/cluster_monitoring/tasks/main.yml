---
- name: Check the variables, if no playbook of the collection has
  ansible.builtin.include_role:
    name: aurora.cluster._common
    tasks_from: check_alone
  vars:
    _common_about: "{{ __cluster_monitoring_about }}"
  when: __aurora_cluster_plan is undefined

- name: Install Prometheus
  ansible.builtin.include_tasks: install.yml
  # Not where a play before this one has seen the programs or brought them.
  when: "'cluster_monitoring' not in __aurora_cluster_plan.installed[inventory_hostname] | default([])"

- name: Configure monitoring
  ansible.builtin.import_tasks: configure.yml

- name: Start the monitoring services
  ansible.builtin.import_tasks: service.yml

- name: Check the health of the monitoring services
  ansible.builtin.import_tasks: health.yml
