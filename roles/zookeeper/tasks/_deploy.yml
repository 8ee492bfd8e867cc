---
- name: Install the ZooKeeper server
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/install.yml"
  when: "'zookeeper' not in __aurora_cluster_plan.installed[inventory_hostname] | default([])"

- name: Configure the ZooKeeper server
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/configure.yml"

- name: Start the ZooKeeper server
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/service.yml"

- name: Verify the ZooKeeper server
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/_verify.yml"
