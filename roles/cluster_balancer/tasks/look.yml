---
- name: Gather facts about the load balancer
  ansible.builtin.import_role:
    name: aurora.cluster._common
    tasks_from: daemon/facts
  vars:
    _common_about: "{{ __cluster_balancer_about }}"
