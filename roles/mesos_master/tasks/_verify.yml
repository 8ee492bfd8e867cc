---
# Ends _deploy.yml, and also runs after a plan without work. So no task here may start the daemon.
- name: Check the health of the Mesos master
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/health.yml"

- name: Protect the masters' znode with an ACL
  ansible.builtin.import_role:
    name: aurora.cluster._common
    tasks_from: security/znodes
  vars:
    _common_znodes: {mesos: ["{{ mesos_master_zk | regex_replace('^zk://[^/]*', '') }}"]}
