---
- name: Protect the Mesos and Aurora znodes with ACLs
  ansible.builtin.import_role:
    name: aurora.cluster._common
    tasks_from: security/znodes
  vars:
    _common_znodes_administrator: true
    # A master with the user's own login could not create its node.
    __is_open: "{{ '@' in groups | aurora.cluster.mesos_zk(hostvars) or 'zookeeper_open_root' | aurora.cluster._read }}"
    _common_znodes_root: "{{ 'open' if __is_open else 'closed' if groups['mesos_master'] | default([]) else 'unchanged' }}"
    _common_znodes:
      mesos: ["{{ groups | aurora.cluster.mesos_zk(hostvars) | regex_replace('^zk://[^/]*', '') }}"]
      aurora:
        - "{{ hostvars | aurora.cluster.setting(groups, 'aurora_scheduler_serverset_path') }}"
        - "{{ hostvars | aurora.cluster.setting(groups, 'aurora_scheduler_log_zk_group_path') }}"
        - "{{ hostvars | aurora.cluster.setting(groups, 'aurora_scheduler_serverset_path') }}@runs"
