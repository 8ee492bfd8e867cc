# From plugins/modules/cloudstack_instances.py
---
- name: Two machines, reachable by ssh from one network
  aurora.cluster.cloudstack_instances:
    cluster: blue
    key_pair:
      name: blue
      public_key: "{{ lookup('ansible.builtin.file', '~/.ssh/id_ed25519.pub') }}"
    security_group:
      name: blue
      admin_cidrs: [203.0.113.0/24]
      admin_ports: ["22", "5050", "8081"]
    machines:
      - name: mesos-master
        groups: [zookeeper, mesos_master]
        zone: zone1
        offering: Medium
        template: Debian 13
      - name: mesos-slave1
        groups: [mesos_slave]
        zone: zone1
        offering: Large
        template: Debian 13
        root_disk: 50

- name: Remove one of them
  aurora.cluster.cloudstack_instances:
    cluster: blue
    state: absent
    machines:
      - name: mesos-slave1

- name: Remove everything that belongs to the cluster
  aurora.cluster.cloudstack_instances:
    cluster: blue
    state: absent
    key_pair:
      name: blue
      public_key: "{{ lookup('ansible.builtin.file', '~/.ssh/id_ed25519.pub') }}"
    security_group:
      name: blue
