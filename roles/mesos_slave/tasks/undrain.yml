---
- name: Take the Mesos agents out of maintenance
  aurora.cluster.agent_maintenance:
    state: active
    agents: "{{ mesos_slave_drain_agents }}"
    masters: "{{ groups['mesos_master'] | aurora.cluster.members(hostvars, 'mesos_master') }}"
    schedulers: "{{ groups['aurora_scheduler'] | default([]) | aurora.cluster.members(hostvars, 'aurora_scheduler') }}"
  run_once: true

- name: Wait for the moved services
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/_wait_for_services.yml"
