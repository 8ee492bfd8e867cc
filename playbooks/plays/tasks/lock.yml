---
# Keeps other runs from changing the cluster until this one ends (release_lock.yml). The cluster's first machine decides, whatever --limit leaves out:
# between two runs that begin at the same moment, and between two of other machines each. The others hold it too, in case the first one dies.
#
# With `__needs_secrets: false`, a playbook also works for a controller without them.
- name: Check the controller's secrets
  ansible.builtin.include_role:
    name: aurora.cluster._common
    tasks_from: security/check_secrets
  vars:
    _common_check_once: true
  when: _common_witnesses is undefined and __needs_secrets | default(true)

- name: Acquire the cluster lock
  aurora.cluster.cluster_lock: &held
    state: held
    take_over: "{{ 'aurora_cluster_take_over' | aurora.cluster._read }}"
    instead_of: "{{ 'aurora_cluster_take_over_from' | aurora.cluster._read }}"
  register: __aurora_cluster_first_lock
  when: inventory_hostname == ansible_play_hosts | first # run_once would end the run where that machine is dead
  delegate_to: "{{ groups['aurora_cluster'] | first }}"
  ignore_unreachable: true
  any_errors_fatal: false

- name: Acquire the lock on every machine
  aurora.cluster.cluster_lock: *held
  register: __aurora_cluster_lock
  vars:
    __first_lock: "{{ hostvars[ansible_play_hosts | first].__aurora_cluster_first_lock }}"
  when:
    - __first_lock.refusal | default('') | length == 0
    - inventory_hostname != groups['aurora_cluster'] | first or __first_lock.refusal is undefined # or it has the lock already

- name: Collect the machines' answers
  ansible.builtin.set_fact:
    __aurora_cluster_lock_refusals: "{{ ansible_play_hosts | aurora.cluster._lock_refusals(hostvars) }}"
  run_once: true

- name: Fail if another run holds the lock
  ansible.builtin.include_tasks: refuse.yml
  vars:
    _run_refusals: "{{ __aurora_cluster_lock_refusals }}"
  when: _run_refusals | length > 0
