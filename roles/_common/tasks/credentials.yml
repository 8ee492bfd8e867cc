---
- name: Give the machine its credentials
  block:
    - name: Write the credentials for accessing the cluster daemons
      aurora.cluster.component_files:
        directories: {/etc/aurora-cluster: {owner: root, group: root, mode: "0755"}}
        files: "{{ _common_machine_files | aurora.cluster._files | aurora.cluster.packed }}"
      no_log: true # a callback may show a task's arguments
  rescue:
    - name: Report why the credentials were not written
      ansible.builtin.fail:
        msg: "{{ inventory_hostname }}: {{ ansible_failed_result.msg }}"
