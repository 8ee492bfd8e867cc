---
- name: Install HAProxy
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/install.yml"
  when: "'cluster_balancer' not in __aurora_cluster_plan.installed[inventory_hostname] | default([])"

- name: List the healthy instances of each route
  aurora.cluster.route_info: &routes
    routes: "{{ hostvars | aurora.cluster._routes(groups) }}"
    members: {cluster_balancer: "{{ [inventory_hostname] | aurora.cluster.members(hostvars, 'cluster_balancer') }}"}
  register: __cluster_balancer_before
  when: not ansible_check_mode

- name: Configure the load balancer
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/configure.yml"

- name: Start the load balancer
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/service.yml"

- name: Remove the keys that are no longer used
  aurora.cluster.component_files:
    state: absent
    paths: "{{ __cluster_balancer_unused }}"
  vars:
    __cluster_balancer_keys: "{{ ansible_facts['aurora_cluster_cluster_balancer'].ownership.files | select('match', '/etc/aurora-cluster/cluster-balancer-') }}"
    __cluster_balancer_unused: "{{ __cluster_balancer_keys
      | difference(__cluster_balancer_certificates | map(attribute='path') + __cluster_balancer_login_file | list) }}"
  when: __cluster_balancer_unused | length > 0

- name: Check the health of the load balancer
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/health.yml"

- name: Warn of routes that do not serve
  aurora.cluster.route_info:
    <<: *routes
    before: "{{ __cluster_balancer_before.healthy }}"
  when: not ansible_check_mode
