---
# Waits until the jobs' tasks run and no others, and reports the restored state. `_run_saved` is the backup's manifest, or has the survivors as `sources`.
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

- name: Report what was restored
  aurora.cluster.show:
    lines: "{{ _run_saved | aurora.cluster._restored(__got_there.members, __summary, __got_tasks, __aurora_cluster_running | default([])) }}"
  vars:
    __summary: "{{ __got_jobs.results | map(attribute='json', default={}) | first | default({}) }}"
  run_once: true

- name: Fail unless all stray tasks have ended
  ansible.builtin.fail:
    msg: >-
      The state was restored, but {{ __strays if 'strays' in __got_tasks else 'its tasks could not be checked: ' ~ __got_tasks.msg | default('') }}.
      An instance may run twice. When aurora.cluster.status shows no fault, run
      aurora-admin reconcile_tasks --type=implicit {{ groups | aurora.cluster.cluster_name(hostvars) }}.
  vars:
    __strays: "these tasks still run although Aurora does not know them: {{ __got_tasks.strays | join(', ') }}"
  run_once: true
  when: __got_tasks.strays | default([]) | length > 0 or ('tasks' not in __got_tasks and __got_tasks is not skipped)

- name: Fail if no tasks are running
  ansible.builtin.fail:
    msg: >-
      The state was restored, but after {{ __got_tasks.waited | int }} s none of the cluster's {{ __got_tasks.tasks }} tasks is running. See the report
      above for details. Check that the agents are registered and have free capacity (aurora.cluster.status). Aurora will start the tasks as soon as it can;
      you do not need to run the restore again.
  run_once: true
  when: __got_tasks.tasks | default(0) > 0 and __got_tasks.waiting | length == __got_tasks.tasks
