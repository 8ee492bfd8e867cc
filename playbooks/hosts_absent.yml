---
- name: Check the options
  ansible.builtin.import_playbook: plays/check_options.yml

- name: Remove the cluster's entries from every machine's hosts file
  ansible.builtin.import_playbook: hosts.yml
  vars:
    hosts_state: absent

- name: Report if there was nothing to remove
  hosts: aurora_cluster
  gather_facts: false
  tasks:
    - name: Report if there was nothing to remove
      ansible.builtin.debug:
        msg: "Nothing to remove: the hosts files of these machines have no entries for the cluster."
      when: ansible_play_hosts | map('extract', hostvars, '__hosts_written') | select('defined') | select('changed') | length == 0
      run_once: true
