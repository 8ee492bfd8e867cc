---
# The last play of each playbook that changes something.
- name: Finish the run
  hosts: "{{ query('aurora.cluster.plan', 'lock_holders', '__aurora_cluster_lock') }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  tasks:
    - name: Unlock the cluster
      ansible.builtin.import_tasks: tasks/release_lock.yml
