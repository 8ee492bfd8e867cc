---
- name: Install HAProxy
  ansible.builtin.include_tasks: install.yml
  when: "'cluster_balancer' not in __aurora_cluster_plan.installed[inventory_hostname] | default([])"

- name: List the healthy instances of each route
  aurora.cluster.route_info: &routes
    routes: "{{ hostvars | aurora.cluster._routes(groups) }}"
    members: {cluster_balancer: "{{ [inventory_hostname] | aurora.cluster.members(hostvars, 'cluster_balancer') }}"}
  register: __cluster_balancer_before
  when: not ansible_check_mode

- name: Configure the load balancer
  ansible.builtin.import_tasks: configure.yml

- name: Start the load balancer
  ansible.builtin.import_tasks: service.yml

- name: Check the health of the load balancer
  ansible.builtin.import_tasks: health.yml

- name: Warn of routes that do not serve
  aurora.cluster.route_info:
    <<: *routes
    before: "{{ __cluster_balancer_before.healthy }}"
  when: not ansible_check_mode
