---
# Before the ensemble's rollout, only for aurora.cluster.resize. Leaving members stop for good before they are counted out. If too few members could
# serve meanwhile, all stop and start again with the state of the leader. plugins/plugin_utils/_plan/resize.py says when.
# What those that left had is put aside at the very end, so that until then the old members can be had back.
- name: "Stop departing members: {{ _run_title | default('Ensemble') }}"
  hosts: "{{ query('aurora.cluster.plan', 'stopping', _run_component | default('')) }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  become: true
  vars:
    __mine: "{{ __aurora_cluster_plan.rows | selectattr('component', 'equalto', _run_component) }}"
    __still: "{{ __mine | selectattr('turn', 'equalto', 'still') | length > 0 }}"
    __deployed: "{{ __mine | rejectattr('state', 'equalto', 'new') | map(attribute='host') | select('in', hostvars) }}"
    __fact: aurora_cluster_{{ _run_component }}
    __seen: "{{ ansible_facts[__fact] }}"
    # A run that was cut off may have stopped them already.
    __any_runs: "{{ ansible_play_hosts_all | map('extract', hostvars, ['ansible_facts', __fact]) | selectattr('answer') | length > 0 }}"
  tasks:
    # ZooKeeper's turn, just before, may have cut off whoever led. The one named here has all that was agreed on, also if it ends a moment later.
    - name: Wait for a single leader
      aurora.cluster.component_health:
        daemon: "{{ _run_component }}"
        members: "{{ __deployed | aurora.cluster.members(hostvars, _run_component) }}"
        need: 1
        one_leader: true
        timeout: 120
        expectation: >-
          {{ _run_component }}: expected exactly one leader, because only the leader is guaranteed to have the complete state. No member was stopped. Revert the
          change to the group, start the members with aurora.cluster.site, and try again.
      register: __got_asked
      run_once: true
      when: __deployed | length > 1 and (__still or __any_runs) # a single member has the complete state

    - name: Record the leader
      ansible.builtin.set_fact:
        __aurora_cluster_source: "{{ __deployed | first if __got_asked is skipped else __got_asked.leaders | first }}"
      run_once: true

    - name: Check that the remaining members are healthy
      ansible.builtin.include_role:
        name: aurora.cluster._common
        tasks_from: rollout/quorum
      vars:
        _common_component: "{{ _run_component }}"
        _common_needs: "{{ (__mine | selectattr('host', 'equalto', inventory_hostname) | first).needs }}"
      when: __any_runs and not __still

    # The loop's first item is for those that follow, its second for the leader.
    - name: Stop the members (leader last)
      ansible.builtin.systemd_service:
        name: "{{ __seen.daemons | first }}"
        state: stopped
        enabled: "{{ inventory_hostname in groups[_run_component] }}"
      when: __seen.settings is not none and __seen.daemons | first in __seen.units and (inventory_hostname == __aurora_cluster_source) == item
      loop: [false, true]

    - name: Copy the leader's state to the other members
      ansible.builtin.include_role:
        name: aurora.cluster._common
        tasks_from: state/copy
      vars:
        _common_component: "{{ _run_component }}"
        _common_source: "{{ __aurora_cluster_source }}"
      when: __still and not ansible_check_mode

    - name: Gather facts about the member again
      ansible.builtin.include_role:
        name: aurora.cluster.{{ _run_component }}
        tasks_from: look
        rolespec_validate: false
      when: __still
