---
- name: Install and configure the Aurora clients
  hosts: "{{ hostvars | default({}) | aurora.cluster.plan_hosts('devtools', ['start', 'roll']) }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  become: true
  tasks:
    - name: Install and configure the Aurora clients
      ansible.builtin.include_role:
        name: aurora.cluster.devtools
        tasks_from: _turn
