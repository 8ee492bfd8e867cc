---
- name: Wait until the Aurora scheduler reports a leader and has recovered its log
  aurora.cluster.component_health:
    daemon: aurora_scheduler
    members: # a member that is restarted as it is listens where it did
      - host: "{{ inventory_hostname }}"
        ports: "{{ [aurora_scheduler_http_port | int] | union(([inventory_hostname] | aurora.cluster.members(hostvars, 'aurora_scheduler')).0.ports) }}"
        library_port: "{{ aurora_scheduler_libprocess_port }}"
    unit: aurora-scheduler.service
    timeout: "{{ aurora_scheduler_health_timeout }}"
    expectation: >-
      {{ inventory_hostname }}: expected the Aurora scheduler to report a leader within {{ aurora_scheduler_health_timeout }} s
      (aurora_scheduler_health_timeout). The leader must be registered with the leading Mesos master at {{ aurora_scheduler_mesos_master_address |
      aurora.cluster._remove_logins }}.
  when: not ansible_check_mode

- name: Check that the scheduler has loaded the guard
  aurora.cluster.scheduler_guard:
    host: "{{ inventory_hostname }}"
    required: "{{ __aurora_scheduler_needs_guard }}"
    running: true
  when: __aurora_scheduler_is_java and not ansible_check_mode
