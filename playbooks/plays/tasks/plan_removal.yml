---
# Shows what is removed of `_run_removed_components`, and what stays because it is the user's. `_run_removed_packages` limits the packages.
- name: Check what this collection installed
  aurora.cluster.component_facts:
    role: "{{ item }}"
  # Those of `removed_anywhere` may be on a machine outside their group. The inventory need not name the machine of monitoring.
  loop: &removed "{{ _run_removed_components | select('in', group_names + _run_removed_anywhere | default(['cluster_monitoring'])) }}"
  check_mode: false
  vars:
    _common_removing: true

- name: Fail if the data to delete is on a disk that is not mounted
  ansible.builtin.fail:
    msg: "Nothing has been changed. {{ inventory_hostname }}: cannot delete the data of {{ item }}. {{ __unmounted }}"
  loop: *removed
  vars:
    __unmounted: "{{ ansible_facts['aurora_cluster_' ~ item].mounts.refusal }}"
  when: _common_with_data | default(false) and __unmounted | length > 0

- name: Check which packages are needed by other packages
  aurora.cluster.software_absent:
    packages: "{{ __removable }}"
  vars:
    __ours: "{{ (ansible_facts | aurora.cluster._our_software).packages }}"
    __removable: "{{ __ours | select('in', _run_removed_packages | default(__ours)) }}"
  when: __removable | length > 0
  check_mode: true
  changed_when: false
  register: __aurora_cluster_removal

- name: Show the plan
  aurora.cluster.show:
    lines: "{{ hostvars | aurora.cluster._removal_plan(ansible_play_hosts, _run_removed_components, _common_with_data | default(false),
      _run_removed_packages | default(none)) }}"
  run_once: true

- name: Name the TCP routes that lose connections
  ansible.builtin.include_tasks: name_connections.yml
  when: "'cluster_balancer' in _run_removed_components and ansible_facts['aurora_cluster_cluster_balancer'].ownership.deployed | default(false)"
