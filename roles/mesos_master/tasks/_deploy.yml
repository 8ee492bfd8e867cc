---
- name: Install the Mesos master
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/install.yml"
  when: "'mesos_master' not in __aurora_cluster_plan.installed[inventory_hostname] | default([])"

- name: Configure the Mesos master
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/configure.yml"

- name: Start the Mesos master
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/service.yml"

- name: Verify the Mesos master
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/_verify.yml"
