---
# Prometheus reads the file again by itself.
- name: Read the targets of Prometheus
  ansible.builtin.slurp:
    src: "{{ __cluster_monitoring_directory }}/targets.json"
  register: __cluster_monitoring_watched
  failed_when: false # the machine may have no monitoring

- name: Remove the targets of the removed agents
  aurora.cluster.component_files:
    files: "{{ __cluster_monitoring_files | aurora.cluster._files | aurora.cluster.packed }}"
  vars:
    __cluster_monitoring_files:
      - path: "{{ __cluster_monitoring_watched.source }}"
        content: "{{ __cluster_monitoring_kept | to_nice_json }}"
    __cluster_monitoring_present: "{{ __cluster_monitoring_watched.content | b64decode | from_json }}"
    __cluster_monitoring_kept: "{{ __cluster_monitoring_present
      | aurora.cluster._without_agents(__cluster_monitoring_removed, groups, __cluster_monitoring_local) }}"
    __cluster_monitoring_local: "{{ __cluster_monitoring_removed | aurora.cluster._select_hosts(hostvars, 'cluster_balancer_local') }}"
  # Only the role's own file has this label.
  when: >-
    '"component": "machine"' in __cluster_monitoring_watched.content | default('') | b64decode
