---
- name: Wait until the monitoring services run
  aurora.cluster.component_units:
    components: [cluster_monitoring]
    timeout: "{{ cluster_monitoring_health_timeout }}"
  when: not ansible_check_mode

- name: Wait until Prometheus is ready
  aurora.cluster.component_health:
    daemon: cluster_monitoring
    members: "{{ [inventory_hostname] | aurora.cluster.members(hostvars, 'cluster_monitoring') }}"
    unit: cluster-prometheus.service
    timeout: "{{ cluster_monitoring_health_timeout }}"
    expectation: >-
      {{ inventory_hostname }}: expected Prometheus to be ready on port {{ cluster_monitoring_port }} within {{ cluster_monitoring_health_timeout }} s
      (cluster_monitoring_health_timeout).
  when: not ansible_check_mode
