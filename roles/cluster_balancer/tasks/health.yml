---
- name: Wait until HAProxy and the watcher run
  aurora.cluster.component_units:
    components: [cluster_balancer]
    timeout: "{{ cluster_balancer_health_timeout }}"
  when: not ansible_check_mode

- name: Wait until the watcher has read ZooKeeper
  aurora.cluster.component_health:
    daemon: cluster_balancer
    members: "{{ [inventory_hostname] | aurora.cluster.members(hostvars, 'cluster_balancer') }}"
    unit: cluster-balancer-watcher.service
    timeout: "{{ cluster_balancer_health_timeout }}"
    expectation: >-
      {{ inventory_hostname }}: expected the load balancer to read its instances from ZooKeeper within {{ cluster_balancer_health_timeout }} s
      (cluster_balancer_health_timeout).
  when: not ansible_check_mode
