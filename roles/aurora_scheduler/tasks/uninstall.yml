---
- name: Uninstall the Aurora scheduler
  ansible.builtin.import_role:
    name: aurora.cluster._common
    tasks_from: daemon/uninstall
  vars:
    _common_about: "{{ __aurora_scheduler_about }}"

- name: Remove the compiled guard and the rest of the Java starter
  ansible.builtin.file:
    path: /usr/local/lib/aurora-cluster-java
    state: absent

# The package stays, and so does its mask, which may be the user's.
- name: Keep Debian's nginx off
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/_keep_nginx_off.yml"
  when: __aurora_scheduler_has_proxy and ansible_facts['aurora_cluster_aurora_scheduler'].ownership.deployed
