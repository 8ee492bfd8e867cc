---
# Waits until the jobs' tasks run and no others, and reports the restored state.
# `_run_record` is the file that says that the restore has not finished.
- name: Wait until Aurora has replaced lost tasks and all tasks are running
  aurora.cluster.aurora_reconciliation:
    schedulers: "{{ groups['aurora_scheduler'] | select('in', ansible_play_hosts_all) | aurora.cluster.members(hostvars, 'aurora_scheduler') }}"
    masters: "{{ groups['mesos_master'] | select('in', ansible_play_hosts_all) | aurora.cluster.members(hostvars, 'mesos_master') }}"
    end_strays_of: "{{ groups['aurora_scheduler'] + __hostnames }}"
  vars:
    __hostnames: "{{ groups['aurora_scheduler'] | map('extract', hostvars) | map(attribute='aurora_scheduler_hostname', default='') | select | list }}"
  register: __got_tasks
  failed_when: false # the restore is done, and the report names the waiting tasks
  run_once: true
  when: groups['aurora_scheduler'] | default([]) | length > 0 and groups['mesos_master'] | default([]) | length > 0

- name: Remove the record of the restore
  aurora.cluster.component_files:
    state: absent
    paths: ["{{ _run_record }}"]

- name: Count the znodes and find the leading scheduler
  aurora.cluster.cluster_state:
    members: "{{ groups | aurora.cluster.cluster_members(hostvars) }}"
  register: __got_there
  run_once: true

- name: Ask the leading scheduler for its jobs
  aurora.cluster.cluster_request:
    host: "{{ item.key }}"
    port: "{{ item.value.port }}"
    path: /apibeta/getJobs
    post: {}
  loop: "{{ __got_there.members.aurora_scheduler | default({}) | dict2items | selectattr('value.mode', 'equalto', 'leader') }}"
  loop_control: {label: "{{ item.key }}"}
  delegate_to: "{{ item.key }}" # this port has no TLS for the login
  register: __got_jobs
  failed_when: false # the restore is done, and this only counts
  run_once: true

- name: Judge the result
  aurora.cluster.cluster_restore:
    step: report
  register: __report
  run_once: true

- name: Report what was restored
  aurora.cluster.show:
    lines: "{{ __report.summary }}"
  run_once: true

- name: Fail if stray tasks are left, or no task runs
  ansible.builtin.fail:
    msg: "{{ __report.failure }}"
  run_once: true
  when: __report.failure | length > 0
