---
- name: Check whether HAProxy is already installed
  aurora.cluster.deb_packages:
    packages: ["{{ cluster_balancer_package_name }}"]
  check_mode: true
  changed_when: false
  register: __cluster_balancer_seen

- name: Install HAProxy
  ansible.builtin.import_role:
    name: aurora.cluster._common
    tasks_from: install/main
  vars:
    _common_component: cluster_balancer

# A machine that had HAProxy before keeps its unit as it is.
- name: Disable the unit shipped with the package
  ansible.builtin.systemd_service:
    name: haproxy.service
    enabled: false
  when: cluster_balancer_install_method == 'package' and 'haproxy' in __cluster_balancer_seen.lacking | default([]) and not ansible_check_mode
