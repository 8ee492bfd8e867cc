---
# Checks all drains of a run before its first change. The drains themselves then get __mesos_slave_planned.
- name: Show what the drains mean for the jobs
  ansible.builtin.include_role:
    name: aurora.cluster.mesos_slave
    tasks_from: _drain_plan

- name: Refuse to move a job away from its files
  ansible.builtin.include_tasks: refuse.yml
  vars:
    _run_refusals: "{{ __mesos_slave_job_data.refusals | default([]) }}"
  when: _run_refusals | length > 0
