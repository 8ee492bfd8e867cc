---
# Before the restore of a backup. Each member answers for itself, and any may be down.
- name: Ask the scheduler which tasks have finished since the backup
  aurora.cluster.aurora_unfinished_tasks:
    schedulers: "{{ [inventory_hostname] | aurora.cluster.members(hostvars, 'aurora_scheduler') }}"
    step: results
    ids: "{{ __aurora_cluster_source.task_ids }}"
  register: __got_results
  failed_when: false
  when: "'aurora_scheduler' in group_names and __aurora_cluster_source.task_ids | length > 0"

- name: Ask ZooKeeper for the records of one-off jobs
  aurora.cluster.aurora_run_records:
    servers: "{{ [inventory_hostname] | aurora.cluster.zk_endpoints(hostvars) }}"
    path: "{{ hostvars | aurora.cluster.setting(groups, 'aurora_scheduler_serverset_path') }}@runs"
  register: __got_records
  failed_when: false
  when: "'zookeeper' in group_names"
