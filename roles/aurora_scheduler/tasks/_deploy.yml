---
- name: Install the Aurora scheduler
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/install.yml"
  when: "'aurora_scheduler' not in __aurora_cluster_plan.installed[inventory_hostname] | default([])"

- name: Configure the Aurora scheduler
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/configure.yml"

- name: Start the Aurora scheduler
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/service.yml"

- name: Verify the Aurora scheduler
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/_verify.yml"
