---
- name: Install the Mesos agent
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/install.yml"
  when: "'mesos_slave' not in __aurora_cluster_plan.installed[inventory_hostname] | default([])"

- name: Configure the Mesos agent
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/configure.yml"

- name: Start the Mesos agent
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/service.yml"

- name: Check the health of the Mesos agent
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/health.yml"
