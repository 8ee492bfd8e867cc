---
# Part of a restore, between the start of ZooKeeper and that of the schedulers.
- name: Keep the newer records of one-off jobs
  hosts: aurora_cluster
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  become: true
  tasks:
    - name: Keep the newer records of one-off jobs
      ansible.builtin.import_tasks: tasks/keep_records.yml
