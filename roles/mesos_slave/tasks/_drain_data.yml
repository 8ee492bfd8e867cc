---
# Names the jobs that wait for mesos_slave_drain_agents, the tasks that start over, and the tasks that leave files on these agents.
- name: Find the directories of job roles that have files
  aurora.cluster.job_directories_info:
    paths: "{{ __agent.directories | list }}"
  delegate_to: "{{ __agent.machine }}"
  loop: "{{ mesos_slave_drain_agents | aurora.cluster._agent_directories(groups['mesos_slave'] | default([]), hostvars) }}"
  loop_control:
    loop_var: __agent
    label: "{{ __agent.machine }}"
  register: __mesos_slave_directory_looks
  # A broken agent is a reason for a drain. The next task reports that it did not answer.
  ignore_unreachable: true
  ignore_errors: true
  run_once: true

- name: Warn of pinned jobs, and of files that stay behind
  aurora.cluster.pinned_jobs_info:
    agents: "{{ mesos_slave_drain_agents }}"
    looks: "{{ __mesos_slave_directory_looks.results | default([]) }}"
    members: "{{ groups | aurora.cluster.cluster_members(hostvars) }}"
    together: "{{ __mesos_slave_together | default(false) }}"
  register: __mesos_slave_job_data
  when: groups['aurora_scheduler'] | default([]) | length > 0
  run_once: true
