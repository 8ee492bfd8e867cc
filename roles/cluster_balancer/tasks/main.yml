---
- name: Install HAProxy
  ansible.builtin.include_tasks: install.yml
  when: "'cluster_balancer' not in __aurora_cluster_plan.installed[inventory_hostname] | default([])"

- name: Configure the load balancer
  ansible.builtin.import_tasks: configure.yml

- name: Start the load balancer
  ansible.builtin.import_tasks: service.yml

- name: Check the health of the load balancer
  ansible.builtin.import_tasks: health.yml
