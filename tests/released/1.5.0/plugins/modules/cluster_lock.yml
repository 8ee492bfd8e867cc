# From plugins/modules/cluster_lock.py
---
- name: Keep other runs from changing the cluster
  aurora.cluster.cluster_lock:
    state: held
  register: lock

- name: Stop if another run is changing it
  ansible.builtin.fail:
    msg: "{{ lock.refusal }}"
  when: lock.refusal | length > 0

- name: Let other runs change the cluster again
  aurora.cluster.cluster_lock:
    state: released
