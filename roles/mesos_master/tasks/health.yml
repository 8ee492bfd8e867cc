---
- name: Wait until the Mesos master reports a leader and has recovered its registry
  aurora.cluster.component_health:
    daemon: mesos_master
    members: # a member that is restarted as it is listens where it did
      - host: "{{ inventory_hostname }}"
        ports: "{{ [mesos_master_port | int] | union(([inventory_hostname] | aurora.cluster.members(hostvars, 'mesos_master')).0.ports) }}"
    unit: mesos-master.service
    timeout: "{{ mesos_master_health_timeout }}"
    expectation: >-
      {{ inventory_hostname }}: expected the Mesos master to report a leader and recover its registry within {{ mesos_master_health_timeout }} s
      (mesos_master_health_timeout). At least {{ mesos_master_quorum }} of the masters ({{ groups['mesos_master'] | join(', ') }}) must be up, and
      {{ mesos_master_zk | aurora.cluster._remove_logins }} must be reachable.
  when: not ansible_check_mode
