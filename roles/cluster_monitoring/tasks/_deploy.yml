---
- name: Install Prometheus
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/install.yml"
  when: "'cluster_monitoring' not in __aurora_cluster_plan.installed[inventory_hostname] | default([])"

- name: Configure monitoring
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/configure.yml"

- name: Start the monitoring services
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/service.yml"

- name: Check the health of the monitoring services
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/health.yml"
