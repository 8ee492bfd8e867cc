---
# Has the scheduler that is about to start begin without jobs, whatever it held when it ran here before. All schedulers stand still
# (playbooks/replace_scheduler.yml).
- name: Move the Java scheduler's log aside and initialise a new one
  when: __aurora_scheduler_kind == 'java'
  block:
    - name: Move the replicated log aside
      ansible.builtin.include_role:
        name: aurora.cluster._common
        tasks_from: state/move_aside
      vars:
        _common_directory_with_state: "{{ aurora_scheduler_log_file_path }}"

    - name: Initialise a new replicated log
      ansible.builtin.include_tasks: "{{ role_path }}/tasks/_initialise.yml"
      vars:
        __aurora_scheduler_began: false

- name: Delete the embedded scheduler's data in ZooKeeper
  aurora.cluster.zookeeper_absent:
    servers: "{{ aurora_scheduler_zk_endpoints }}"
    path: "{{ aurora_scheduler_log_zk_group_path }}"
  run_once: true
  when: __aurora_scheduler_kind == 'embedded'
