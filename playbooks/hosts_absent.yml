---
- name: Remove the cluster's hosts entries from every machine
  ansible.builtin.import_playbook: hosts.yml
  vars:
    hosts_state: absent
