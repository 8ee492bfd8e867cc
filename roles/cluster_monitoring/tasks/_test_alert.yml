---
- name: Send a test alert
  aurora.cluster.alert_receiver:
    state: delivered
    settings: "{{ __cluster_monitoring_ways | to_json }}"
    secrets: "{{ __cluster_monitoring_ways | aurora.cluster._receiver_secrets }}"
    port: "{{ cluster_monitoring_alertmanager_port }}"
    timeout: "{{ cluster_monitoring_health_timeout }}"
  register: __cluster_monitoring_tested

- name: Report the delivery
  aurora.cluster.show:
    lines:
      - >-
        {% if ansible_check_mode %}No test alert is sent in check mode.
        {%- else %}{{ inventory_hostname }}: the test alert was delivered by {{ __cluster_monitoring_tested.delivered | join(', ') }}.{% endif %}
