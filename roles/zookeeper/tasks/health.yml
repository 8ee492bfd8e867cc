---
- name: Wait until the ZooKeeper server is serving requests
  aurora.cluster.component_health:
    daemon: zookeeper
    members: # a member that is restarted as it is listens where it did
      - host: "{{ inventory_hostname }}"
        ports: "{{ [zookeeper_client_port | int] | union(([inventory_hostname] | aurora.cluster.members(hostvars, 'zookeeper')).0.ports) }}"
    unit: zookeeper.service
    timeout: "{{ zookeeper_health_timeout }}"
    expectation: >-
      {{ inventory_hostname }}: expected ZooKeeper to serve requests on port {{ zookeeper_client_port }} within {{ zookeeper_health_timeout }} s
      (zookeeper_health_timeout). A majority of the servers ({{ groups['zookeeper'] | join(', ') }}) must be up and able to reach each other on ports
      {{ zookeeper_peer_port }} and {{ zookeeper_election_port }}.
      {%- if __aurora_cluster_plan is undefined and ansible_play_batch | length < ansible_play_hosts | length %}
      This play uses `serial`, so the servers of a new ensemble cannot start together. Remove `serial` for the first run.{% endif %}
  when: not ansible_check_mode
