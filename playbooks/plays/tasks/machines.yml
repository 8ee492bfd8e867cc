---
# Reads `machines`, a list or names with commas between them, of agents that the inventory has or that the leading master knows.
- name: Read the list of target machines
  ansible.builtin.set_fact:
    __aurora_cluster_machines: "{{ 'machines' | aurora.cluster._read | aurora.cluster._match_names(__agents) }}"
  vars: &agents
    # Under --limit not every master was looked at.
    __looks: "{{ hostvars | aurora.cluster._looks_of(groups, 'mesos_master') | map(attribute='answer.agents') | select('defined') }}"
    __agents: "{{ (__looks | flatten + groups['mesos_slave'] | default([])) | unique(case_sensitive=true) }}"
  run_once: true

- name: Validate the agent names
  ansible.builtin.include_tasks: refuse.yml
  vars:
    <<: *agents
    __unknown: "{{ __aurora_cluster_machines | difference(__agents) }}"
    _run_refusals:
      - >-
        {{ 'No machines were specified.' if __unknown | length == 0 else __unknown | join(', ') ~ ': no such agent.' }} Specify the machines, for example
        -e machines={{ __agents | sort | first | default('agent1') }}. Known agents: {{ __agents | sort | join(', ') }}.
  when: __aurora_cluster_machines | length == 0 or __unknown | length > 0
