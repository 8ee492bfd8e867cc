---
# After the last component is off the machine. Packages that came because others need them, such as Java, stay.
- name: Remove the component packages
  aurora.cluster.software_absent:
    packages: "{{ _common_software.packages }}"
    purge: "{{ _common_with_data }}"
  when: _common_software.packages | length > 0

- name: Remove the unpacked archives and the shared files
  aurora.cluster.component_files:
    state: absent
    archives: "{{ _common_software.archives }}"
    masked: "{{ ['mesos-slave.service', 'mesos-agent.service', 'mesos-master.service'] if _common_software.masks else [] }}"
    paths: "{{ _common_leftovers | flatten }}"
  vars:
    _common_leftovers:
      - /etc/apt/sources.list.d/aurora-cluster.list
      - "{{ _common_package_directory }}"
      - "{{ _common_download_directory }}"
      - /etc/aurora-cluster
      - /etc/needrestart/conf.d/aurora-cluster.conf
      # The record of what was installed stays with the data, so that a later run may delete the data.
      - "{{ ['/var/lib/aurora-cluster-installed', '/etc/aurora-cluster-mounts'] if _common_with_data else [] }}"
