---
- name: Unlock the cluster
  aurora.cluster.cluster_lock:
    state: released
  become: true
  when: __aurora_cluster_lock is defined

- name: Release the lock on the first machine
  aurora.cluster.cluster_lock:
    state: released
  become: true
  delegate_to: "{{ groups['aurora_cluster'] | first }}"
  ignore_unreachable: true
  any_errors_fatal: false
  when:
    - __aurora_cluster_lock is defined and groups['aurora_cluster'] | first not in ansible_play_hosts
    # Nobody is in the play any more once it has failed for all.
    - inventory_hostname == (ansible_play_hosts or ansible_play_hosts_all) | first
