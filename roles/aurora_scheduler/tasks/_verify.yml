---
# Ends _deploy.yml, and also runs after a plan without work. So no task here may start the daemon.
- name: Check the health of the Aurora scheduler
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/health.yml"

- name: Protect the schedulers' znodes with an ACL
  ansible.builtin.import_role:
    name: aurora.cluster._common
    tasks_from: security/znodes
  vars:
    _common_znodes:
      aurora: ["{{ aurora_scheduler_serverset_path }}", "{{ aurora_scheduler_log_zk_group_path }}", "{{ aurora_scheduler_serverset_path }}@runs"]
