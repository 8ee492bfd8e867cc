---
# Debian's unit, which a machine may have already. It needs no settings.
- name: Install the node exporter
  aurora.cluster.deb_packages:
    packages: [prometheus-node-exporter]
    bring: "{{ cluster_monitoring_package_source.directory | default(omit) }}"
  environment: "{{ 'aurora_cluster_proxy' | aurora.cluster._read }}"
  register: __cluster_monitoring_installed
  when: cluster_monitoring_install_method == 'package'

- name: Record that this role installed the node exporter
  ansible.builtin.copy:
    content: "Written by Ansible: aurora.cluster.monitoring_absent removes prometheus-node-exporter.\n"
    dest: "{{ __cluster_monitoring_mark }}"
    mode: "0644"
  when: __cluster_monitoring_installed.lacking | default([]) | length > 0

- name: Start the node exporter
  ansible.builtin.systemd_service:
    name: prometheus-node-exporter.service
    state: started
    enabled: true
  register: __cluster_monitoring_started
  # In check mode a unit that would have been installed is not there to be started.
  failed_when: __cluster_monitoring_started.failed | default(false) and not ansible_check_mode
