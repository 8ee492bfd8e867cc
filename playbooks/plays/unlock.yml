---
# The last play of each playbook that changes something.
- name: Finish the run
  hosts: "{{ query('aurora.cluster.plan', 'to_unlock') }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  tasks:
    - name: Unlock the cluster
      ansible.builtin.import_tasks: tasks/release_lock.yml
