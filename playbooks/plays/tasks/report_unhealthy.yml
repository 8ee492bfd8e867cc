---
# A daemon's log is on its own machine.
- name: Read the logs of unresponsive daemons
  aurora.cluster.component_health:
    daemon: "{{ item.daemon }}"
    members: "{{ [item.host] | aurora.cluster.members(hostvars, item.daemon) }}"
    unit: "{{ item.unit }}"
    expectation: "{{ item.daemon }} on {{ item.host }}:"
  loop: "{{ __aurora_cluster_health.silent | default([]) }}"
  loop_control: {label: "{{ item.daemon }} on {{ item.host }}"}
  delegate_to: "{{ item.host }}"
  register: __logs
  failed_when: false # the next task fails with all of it
  ignore_unreachable: true
  ignore_errors: true # or Ansible would end the run at an unreachable machine, without a message
  run_once: true

- name: Fail if the cluster is unhealthy
  ansible.builtin.fail:
    msg: |-
      The cluster is still unhealthy after {{ __aurora_cluster_health.waited | default(0) }} s:
      {% for problem in __aurora_cluster_health.problems %}
      - {{ problem }}
      {% endfor %}
      {% for obstacles in [hostvars | aurora.cluster._describe_obstacles(groups)] | select %}
      {{ obstacles }}
      {% endfor %}
      {% for log in __logs.results | default([]) | selectattr('msg', 'defined') %}

      {{ log.msg }}
      {% endfor %}
  run_once: true
