---
# Changes nothing. Ends with an error if something of the cluster is open to everybody.
- name: Check that the inventory has machines
  ansible.builtin.import_playbook: plays/require_hosts.yml

- name: Check for security issues
  hosts: aurora_cluster
  gather_facts: false
  strategy: ansible.builtin.linear
  become: true
  tasks:
    - name: Query the daemons without credentials
      aurora.cluster.security_report:
        host: "{{ inventory_hostname }}"
        members: "{{ __own_groups | aurora.cluster.cluster_members(hostvars) }}"
        znodes: "{{ __znodes if groups['zookeeper'] | default([]) else {} }}"
        root: "{{ 'unchecked' if not __owns_root else 'open' if __is_root_open else 'closed' }}"
        zookeeper_tls: "{{ hostvars | aurora.cluster._zookeeper_tls(groups) if __logs_in and __has_tls else {} }}"
        open_reading: "{{ 'aurora_scheduler_open_reading' | aurora.cluster._read }}"
      vars:
        __logs_in: "{{ group_names | intersect(['mesos_master', 'mesos_slave', 'aurora_scheduler', 'devtools']) | length > 0 }}"
        __has_tls: "{{ aurora_cluster_security | default('') | aurora.cluster._level == 'tls' }}"
        __own_groups: "{{ dict(group_names | product([[inventory_hostname]])) }}" # a machine examines only its own daemons
        __owns_root: "{{ 'zookeeper' in group_names and groups['mesos_master'] | default([]) | length > 0 }}"
        __is_root_open: "{{ '@' in groups | aurora.cluster.mesos_zk(hostvars) or 'zookeeper_open_root' | aurora.cluster._read }}"
        __znodes:
          mesos: ["{{ groups | aurora.cluster.mesos_zk(hostvars) | regex_replace('^zk://[^/]*', '') }}"]
          aurora:
            - "{{ hostvars | aurora.cluster.setting(groups, 'aurora_scheduler_serverset_path') }}"
            - "{{ hostvars | aurora.cluster.setting(groups, 'aurora_scheduler_log_zk_group_path') }}"
            - "{{ hostvars | aurora.cluster.setting(groups, 'aurora_scheduler_serverset_path') }}@runs"
      register: __report

    - name: Report intentional or unavoidable exposure
      aurora.cluster.show:
        lines: "{{ __remarks }}"
      vars:
        __remarks: "{{ hostvars | aurora.cluster._describe_tcp_access(groups) + ansible_play_hosts | aurora.cluster._audit_remarks(hostvars) }}"
      run_once: true
      when: __remarks | length > 0

    - name: Fail if the cluster is not secure
      ansible.builtin.fail:
        msg: |-
          This cluster is not secure:
          {% for host in ansible_play_hosts %}
          {% for problem in hostvars[host].__report.problems %}
          - {{ host }}: {{ problem }}
          {% endfor %}
          {% endfor %}
      run_once: true
      when: ansible_play_hosts | map('extract', hostvars, ['__report', 'problems']) | flatten | length > 0
