---
# Releases what a playbook has locked. After a failure, no machine is in the play any more, and one machine releases all locks.
- name: Unlock the cluster
  aurora.cluster.cluster_lock:
    state: released
  become: true
  when: __aurora_cluster_lock is defined and ansible_play_batch | length > 0

- name: Release the lock on the machines outside this play
  aurora.cluster.cluster_lock:
    state: released
  become: true
  delegate_to: "{{ __holder }}"
  loop: "{{ query('aurora.cluster.plan', 'other_lock_holders', ansible_play_batch) | reject('equalto', 'all:!all') if __is_first else [] }}"
  loop_control: {loop_var: __holder}
  vars:
    __is_first: "{{ ansible_play_batch[:1] in [[], [inventory_hostname]] }}" # run_once would end the run where a machine is dead
  ignore_unreachable: true
  failed_when: false # the next run names a lock that stays
  any_errors_fatal: false
