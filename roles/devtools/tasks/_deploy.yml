---
- name: Install the Aurora clients
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/install.yml"
  when: "'devtools' not in __aurora_cluster_plan.installed[inventory_hostname] | default([])"

- name: Configure the Aurora clients
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/configure.yml"

- name: Check that the Aurora clients work
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/health.yml"
