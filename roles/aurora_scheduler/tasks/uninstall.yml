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

# The package stays, and may serve something else from now on.
- name: Unmask nginx.service
  ansible.builtin.systemd_service:
    name: nginx.service
    masked: false
  when: __aurora_scheduler_has_proxy and ansible_facts['aurora_cluster_aurora_scheduler'].ownership.deployed
