---
# On each master, after a restore. A master that has read an agent from its registry says nothing of the agent's tasks until the agent registers, for up
# to 10 minutes (agent_reregister_timeout). An agent that a new machine has replaced never does. A master takes that in only when it reads its registry.
- name: Find the leading master
  aurora.cluster.cluster_state:
    members: {mesos_master: "{{ groups['mesos_master'] | aurora.cluster.members(hostvars, 'mesos_master') }}"}
    until: led
    timeout: 30
  register: __got_masters
  run_once: true

- name: Remove replaced agents from the registry of the leading master
  when: __got_masters.members.mesos_master[inventory_hostname].mode == 'leader'
  vars:
    __registered: "{{ __got_known.json.slaves | selectattr('active') | map(attribute='hostname') }}"
    __replaced: "{{ __got_known.json.recovered_slaves | default([]) | selectattr('hostname', 'in', __registered) }}"
  block:
    - name: Get the list of agents from the master
      aurora.cluster.cluster_request:
        host: "{{ inventory_hostname }}"
        port: "{{ __got_masters.members.mesos_master[inventory_hostname].port }}"
        path: /state
      register: __got_known

    - name: Mark replaced agents as gone
      aurora.cluster.cluster_request:
        host: "{{ inventory_hostname }}"
        port: "{{ __got_masters.members.mesos_master[inventory_hostname].port }}"
        path: /api/v1
        post: {type: MARK_AGENT_GONE, mark_agent_gone: {agent_id: {value: "{{ item.id }}"}}}
      loop: "{{ __replaced }}"
      loop_control: {label: "{{ item.hostname }}, {{ item.id }}"}
      register: __marked
      failed_when: __marked.status | default(0) != 200
      changed_when: true

    - name: Restart the master to reload its registry
      ansible.builtin.include_role:
        name: aurora.cluster.mesos_master
        tasks_from: restart
        rolespec_validate: false
      when: __replaced | length > 0
