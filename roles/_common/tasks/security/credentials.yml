---
# A callback may show a task's arguments, and no_log would also hide the reason for a failure.
- name: Write the credentials for accessing the cluster daemons
  aurora.cluster.component_files:
    directories: {/etc/aurora-cluster: {owner: root, group: root, mode: "0755"}}
    files_from: _common_packed_credentials
  vars:
    _common_packed_credentials: "{{ _common_machine_files | aurora.cluster._files | aurora.cluster.packed }}"
