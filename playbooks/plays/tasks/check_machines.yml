---
- name: Check that the inventory has machines
  ansible.builtin.fail:
    msg: >-
      Nothing has been changed. The aurora_cluster group has no hosts.
      Run the command in the directory of your ansible.cfg, or specify your inventory with -i.
  when: groups['aurora_cluster'] | default([]) | length == 0
  run_once: true
