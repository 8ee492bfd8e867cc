---
- name: Create the user of the load balancer
  ansible.builtin.import_role:
    name: aurora.cluster._common
    tasks_from: user
  vars:
    _common_user_name: cluster-balancer
    _common_user_home: "{{ __cluster_balancer_state }}"

- name: Check the additional lines with HAProxy
  ansible.builtin.include_tasks: _check_lines.yml
  when: cluster_balancer_global_lines | length + cluster_balancer_frontend_lines | length + cluster_balancer_backend_lines | length > 0

- name: Configure the load balancer
  ansible.builtin.import_role:
    name: aurora.cluster._common
    tasks_from: configure
  vars:
    _common_about: "{{ __cluster_balancer_about }}"

- name: Remove the keys that are no longer used
  aurora.cluster.component_files:
    state: absent
    paths: "{{ __cluster_balancer_unused }}"
  vars:
    __cluster_balancer_unused: "{{ ansible_facts['aurora_cluster_cluster_balancer'].ownership.files | select('match', '/etc/aurora-cluster/cluster-balancer-')
      | difference(__cluster_balancer_values.certificates | map(attribute='path') + __cluster_balancer_login_file | list) }}"
  when: __cluster_balancer_unused | length > 0
