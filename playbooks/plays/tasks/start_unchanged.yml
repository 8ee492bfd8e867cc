---
# Part of a restore that changes no member's programs or settings. `__unchanged` are the machine's units, of which ZooKeeper is starting.
# The rollout follows, and checks each member while the cluster serves again. It also reports a daemon that cannot start.
- name: Start the masters and the schedulers together
  vars:
    __units: "{{ __unchanged | reject('equalto', 'zookeeper.service') | list }}"
  block:
    - name: Wait for ZooKeeper, and set its ACLs
      ansible.builtin.include_role:
        name: aurora.cluster.zookeeper
        tasks_from: _verify
        rolespec_validate: false
      when: "'zookeeper' in group_names"

    # Before a scheduler serves, because the rollout may take long, or fail.
    - name: Keep the newer records of one-off jobs
      ansible.builtin.import_tasks: keep_records.yml

    # On all machines before any start, because a new leader could otherwise wait for a dead replica.
    - name: Take the stopped daemons out of their elections
      aurora.cluster.election_znodes_absent:
        units: "{{ __units }}"
      failed_when: false # the znodes expire
      when: __units | length > 0 and groups['zookeeper'] | default([]) | length > 0

    - name: Start the unchanged masters and schedulers
      aurora.cluster.component_service:
        units: "{{ __units }}"
      failed_when: false
      when: __units | length > 0
  always:
    - name: Release the lock after a failure
      ansible.builtin.include_tasks: release_lock.yml
      when: ansible_play_batch | length == 0
      run_once: true
