---
- name: Start the load balancer, or reload it with new settings
  ansible.builtin.import_role:
    name: aurora.cluster._common
    tasks_from: service
  vars:
    _common_about: "{{ __cluster_balancer_about }}"
