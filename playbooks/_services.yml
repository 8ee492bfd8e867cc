---
# After _look.yml: the components that need no play of their own (SERVICES in _components.py), one machine at a time.
# `step` is another entry point of their roles than main.
- name: Update the other services
  hosts: "{{ hostvars | default({}) | aurora.cluster.plan_hosts('services' | aurora.cluster._components or ['none'], ['start', 'roll']) }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  serial: 1
  any_errors_fatal: true
  become: true
  tasks:
    - name: Update each service on the machine
      ansible.builtin.include_tasks: tasks/member.yml
      loop: "{{ __aurora_cluster_plan.rows | selectattr('host', 'equalto', inventory_hostname) | selectattr('turn', 'in', ['start', 'roll'])
        | map(attribute='component') | select('in', 'services' | aurora.cluster._components) }}"
      loop_control: {loop_var: component}
