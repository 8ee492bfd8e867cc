---
# With db.autocreate=false, a server without data does not vote, so emptied servers cannot outvote a survivor. The file `initialize`
# lifts this for one start, and the server deletes it.
- name: Stop a server that has started without a vote
  ansible.builtin.systemd_service:
    name: zookeeper.service
    state: stopped
  vars:
    __zookeeper_seen: "{{ (ansible_facts | aurora.cluster._looks).aurora_cluster_zookeeper | default({}) }}"
  when: __zookeeper_seen.history.epoch | default(0) < 0 and 'zookeeper.service' in __zookeeper_seen.units

# Such a server has stored the epoch -1, with which it would refuse its first snapshot.
- name: Let the server of a new ensemble vote without data
  ansible.builtin.shell:
    cmd: |
      set -eu
      for epoch in "$data"/version-2/*Epoch; do
        if grep -qsx -- -1 "$epoch"; then rm "$epoch"; fi
      done
      [ -e "$log_data/initialize" ] || { touch "$log_data/initialize"; echo created; }
    creates: "{{ zookeeper_data_dir }}/version-2/snapshot.*"
  environment:
    data: "{{ zookeeper_data_dir }}"
    log_data: "{{ zookeeper_data_log_dir | default(zookeeper_data_dir, true) }}" # the server looks for the file only there
  register: __zookeeper_initialised
  changed_when: __zookeeper_initialised.stdout == 'created'
