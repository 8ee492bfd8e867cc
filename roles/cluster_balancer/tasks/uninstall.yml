---
- name: Uninstall the load balancer
  ansible.builtin.import_role:
    name: aurora.cluster._common
    tasks_from: daemon/uninstall
  vars:
    _common_about: "{{ __cluster_balancer_about }}"

- name: Remove the last known instances
  aurora.cluster.component_files:
    state: absent
    paths: ["{{ __cluster_balancer_state }}", "{{ __cluster_balancer_working }}"]
