---
# No plan has seen all servers. With `serial` or --limit, this play does not run on the others either.
- name: Gather facts about the machine
  ansible.builtin.include_role:
    name: aurora.cluster._common
    tasks_from: daemon/machine_facts
  when: _common_machine is undefined

- name: Check whether the other servers have data
  aurora.cluster.role_plan: {role: zookeeper, step: peer}
  delegate_to: "{{ __peer }}"
  loop: "{{ groups['zookeeper'] | reject('equalto', inventory_hostname) }}"
  loop_control: {loop_var: __peer}
  register: __zookeeper_peers

- name: Decide whether the ensemble is new
  aurora.cluster.role_plan: {role: zookeeper, step: first_start}
  register: __zookeeper_first_start

- name: Prepare the first start of a new ensemble
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/_initialise.yml"
  when: __zookeeper_first_start.is_new
