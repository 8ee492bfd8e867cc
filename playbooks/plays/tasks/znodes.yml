---
# The plan does not see ACLs, and a run can end between a daemon's start and its ACL. With `_run_only_looks`, the ACLs are only compared.
- name: Check the ACLs of the cluster's znodes
  ansible.builtin.include_role:
    name: aurora.cluster.zookeeper
    tasks_from: _znodes
    rolespec_validate: false
  vars:
    _common_znodes_served: true
