---
- name: Remove the cluster's entries from every machine's hosts file
  ansible.builtin.import_playbook: hosts.yml
  vars:
    hosts_state: absent
