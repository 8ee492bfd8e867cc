---
# Part of a restore. Until this has run, `jobs` would repeat a one-off job that first ran after the backup.
- name: Add the newer records to those of the backup
  aurora.cluster.aurora_run_records:
    servers: "{{ (groups['zookeeper'] | select('in', ansible_play_hosts))[:1] | aurora.cluster.zk_endpoints(hostvars) }}" # the login stays there
    path: "{{ hostvars | aurora.cluster.setting(groups, 'aurora_scheduler_serverset_path') }}@runs"
    add: "{{ __aurora_cluster_restore.work.records }}"
  delegate_to: "{{ groups['zookeeper'] | default([]) | select('in', ansible_play_hosts) | first | default(inventory_hostname) }}" # it has the login
  run_once: true
  when: __aurora_cluster_restore.work.records | length > 0 and not ansible_check_mode
