# From plugins/modules/exoscale_instances.py
---
- name: Three masters on three hypervisors, reachable by ssh from one network
  aurora.cluster.exoscale_instances:
    cluster: blue
    key_pair:
      name: blue
      public_key: "{{ lookup('ansible.builtin.file', '~/.ssh/id_ed25519.pub') }}"
    security_group:
      name: blue
      admin_cidrs: [203.0.113.0/24]
      admin_ports: ["22", "5050", "8081"]
    spread: [mesos_master]
    machines:
      - name: master1
        groups: [zookeeper, mesos_master]
        zone: ch-gva-2
        offering: standard.small
        template: Linux Debian 13 (Trixie) 64-bit
      - name: master2
        groups: [zookeeper, mesos_master]
        zone: ch-gva-2
        offering: standard.small
        template: Linux Debian 13 (Trixie) 64-bit
      - name: master3
        groups: [zookeeper, mesos_master]
        zone: ch-gva-2
        offering: standard.small
        template: Linux Debian 13 (Trixie) 64-bit

- name: Remove one of them
  aurora.cluster.exoscale_instances:
    cluster: blue
    state: absent
    machines:
      - name: master3

- name: Remove everything that belongs to the cluster
  aurora.cluster.exoscale_instances:
    cluster: blue
    state: absent
    key_pair:
      name: blue
      public_key: "{{ lookup('ansible.builtin.file', '~/.ssh/id_ed25519.pub') }}"
    security_group:
      name: blue
