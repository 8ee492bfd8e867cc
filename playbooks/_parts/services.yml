---
# After look.yml: the components that need no play of their own (SERVICES in _components.py), one machine at a time.
# `_run_step` is another entry point of their roles than main.
- name: Update the other services
  hosts: "{{ [__changed, __checked] | reject('string') | flatten | unique | default('all:!all', true) }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  serial: 1
  any_errors_fatal: true
  become: true
  vars:
    # A list, or a pattern that matches nothing.
    __changed: "{{ hostvars | default({}) | aurora.cluster.plan_hosts('services' | aurora.cluster._components or ['none'], ['start', 'roll']) }}"
    # A balancer that needs no change may still have lost ZooKeeper, and this tag leaves out verify.yml.
    __checked: "{{ groups['cluster_balancer'] | default([]) if 'cluster_balancer' in ansible_run_tags | default([]) else [] }}"
  tasks:
    - name: Check the earlier batches
      ansible.builtin.import_tasks: tasks/check_batches.yml

    - name: Update each service on the machine
      ansible.builtin.include_tasks: tasks/member.yml
      loop: "{{ __aurora_cluster_plan.rows | aurora.cluster._rows(host=inventory_hostname, turn=['start', 'roll'], component=__services)
        | map(attribute='component') }}"
      vars:
        __services: "{{ 'services' | aurora.cluster._components }}"
      loop_control: {loop_var: _run_component}

    - name: Check that an unchanged load balancer follows its jobs
      ansible.builtin.include_role:
        name: aurora.cluster.cluster_balancer
        tasks_from: health
        rolespec_validate: false # preflight has
      when: inventory_hostname in __checked and (__changed is string or inventory_hostname not in __changed)
