# From plugins/modules/hosts_file.py
---
- name: Names of a cluster
  aurora.cluster.hosts_file:
    block: example
    entries:
      - address: 192.0.2.11
        names: [zk1.example.org, zk1]
      - address: 2001:db8::11
        names: [zk1.example.org, zk1]
    loopback: release

- name: Names of all machines of the inventory
  aurora.cluster.hosts_file:
    block: example
    entries: "{{ groups['aurora_cluster'] | aurora.cluster.hosts_entries(hostvars) }}"

- name: The same entries in hosts file format
  aurora.cluster.hosts_file:
    block: example
    entries: |
      192.0.2.11 zk1.example.org zk1
      2001:db8::11 zk1.example.org zk1

- name: Take over entries of vagrant-hostmanager, vagrant-hostsupdater and blockinfile
  aurora.cluster.hosts_file:
    block: example
    entries: "{{ cluster_entries }}"
    adopt:
      - writer: vagrant_hostmanager
      - writer: vagrant_hostsupdater
      - writer: blockinfile
        marker: "# {mark} cluster hosts"
    backup: true

- name: Remove the names
  aurora.cluster.hosts_file:
    block: example
    state: absent
