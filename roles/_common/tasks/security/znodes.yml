---
# Daemons close what they make themselves. This is for nodes from a time before the cluster was secured, and, with the administrator's password, for
# those from a time of other passwords. That password stays on the machine of the server.
- name: "Protect the cluster's znodes with ACLs: {{ _common_znodes.values() | flatten | join(', ') }}"
  aurora.cluster.zookeeper_acl:
    servers: "{{ ([inventory_hostname] if _common_znodes_administrator else groups['zookeeper'] | default([])) | aurora.cluster.zk_endpoints(hostvars) }}"
    nodes: "{{ _common_znodes }}"
    # Where services are announced (docs/announcing.md).
    creators: "{{ {'/aurora': 'executors'} if 'aurora' in _common_znodes else {} }}"
    administrator: "{{ _common_znodes_administrator }}"
    root: "{{ _common_znodes_root }}"
  register: _common_acls
  check_mode: "{{ ansible_check_mode or _run_only_looks | default(false) }}"
  changed_when: _common_acls.changed | default(false) and not _run_only_looks | default(false)
  failed_when: _common_acls.failed | default(false) and not _run_only_looks | default(false) # status must still show the rest
  # In check mode, a role has not started the servers.
  when: _common_required != 'none' and (_common_znodes_served | default(false) or not ansible_check_mode)
