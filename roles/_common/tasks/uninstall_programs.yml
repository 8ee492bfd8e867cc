---
# After the last component is off the machine. Packages that came because others need them, such as Java, stay.
- name: Remove the component packages
  ansible.builtin.apt:
    # mesos-java stays when a cluster goes from clusterd back to Apache's Mesos.
    name: "{{ _common_installed | selectattr('version', 'defined') | map(attribute='name') | union(['mesos-java']) }}"
    state: absent
    purge: "{{ _common_with_data }}"
    lock_timeout: 120

- name: Remove the unpacked component archives
  ansible.builtin.shell:
    cmd: |
      for place in {{ item | quote }}-*; do
        [ ! -e "$place/.aurora-cluster-archive" ] || rm -r "$place"
      done
      rm {{ item | quote }}
    removes: "{{ item }}"
  loop: "{{ _common_installed | selectattr('directory', 'defined') | map(attribute='directory') | unique }}"

- name: Remove the shared files
  ansible.builtin.file:
    path: "{{ item }}"
    state: absent
  loop:
    - /etc/apt/sources.list.d/aurora-cluster.list
    - "{{ _common_package_directory }}"
    - "{{ _common_download_directory }}"
    - /etc/aurora-cluster
    - /etc/needrestart/conf.d/aurora-cluster.conf
    # Masks of units that Mesos' package would have started.
    - /etc/systemd/system/mesos-slave.service
    - /etc/systemd/system/mesos-agent.service
    - /etc/systemd/system/mesos-master.service
