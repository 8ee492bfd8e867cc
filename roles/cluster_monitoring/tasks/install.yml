---
- name: Check whether Prometheus is already installed
  aurora.cluster.deb_packages:
    packages: "{{ [cluster_monitoring_package_name] + __cluster_monitoring_dependencies }}"
  check_mode: true
  changed_when: false
  register: __cluster_monitoring_seen

- name: Install Prometheus
  ansible.builtin.import_role:
    name: aurora.cluster._common
    tasks_from: install/main
  vars:
    _common_component: cluster_monitoring
    _common_package_dependencies: "{{ __cluster_monitoring_dependencies }}"

# The collection's own program writes the logins of a Prometheus that the user has installed.
- name: Install the library for password hashes
  aurora.cluster.deb_packages:
    packages: [python3-bcrypt]
  environment: "{{ 'aurora_cluster_proxy' | aurora.cluster._read }}"
  when: cluster_monitoring_install_method == 'none' and 'python3-bcrypt' in __cluster_monitoring_dependencies

# They would take the ports at the next boot.
- name: Disable the units shipped with the packages
  ansible.builtin.systemd_service:
    name: "{{ __item }}"
    enabled: false
  loop: "{{ __cluster_monitoring_debian_units }}"
  loop_control: {loop_var: __item}
  when:
    - __item | regex_replace('[.]service$') in __cluster_monitoring_seen.lacking | default([]) and not ansible_check_mode
    # Beside an installed Prometheus, the packages have only been downloaded.
    - not _common_fetch_only | default(false) or cluster_monitoring_package_name in __cluster_monitoring_seen.lacking
