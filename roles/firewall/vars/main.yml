---
__firewall_rules: /etc/aurora-cluster/firewall.nft
# For nft, because sudo may leave out sbin.
__firewall_path: /usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
__firewall_unit: aurora-cluster-firewall
# Debian's unit clears all tables when it starts, reloads and stops. The last of its drop-ins, so that none takes away what this one adds.
__firewall_drop_in: /etc/systemd/system/nftables.service.d/zz-{{ __firewall_unit }}.conf
__firewall_units:
  - path: /etc/systemd/system/{{ __firewall_unit }}.service
    template: firewall.service.j2
  - path: "{{ __firewall_drop_in }}"
    template: nftables.conf.j2
# What the plan compares.
__firewall_files:
  - "{{ __firewall_units }}"
  - path: "{{ __firewall_rules }}"
    template: firewall.nft.j2
    mode: "0600"

# By which addresses the machines know each other, and the controller them.
__firewall_members: "{{ groups['aurora_cluster'] | aurora.cluster._machine_addresses(hostvars) | sort }}"
__firewall_allowed: "{{ __firewall_members + __firewall_admins }}"
__firewall_admins: "{{ 'firewall_admin_cidrs' | aurora.cluster._read }}"
__firewall_public: "{{ 'firewall_public_ports' | aurora.cluster._read + __firewall_balancer_ports | aurora.cluster._wanted | map(attribute='port') }}"
__firewall_has_balancer: "{{ 'cluster_balancer' in group_names and not 'cluster_balancer_local' | aurora.cluster._read }}"
__firewall_balancer_ports:
  - port: "{{ 'cluster_balancer_port' | aurora.cluster._read }}"
    when: "{{ __firewall_has_balancer }}"
  - port: "{{ 'cluster_balancer_https_port' | aurora.cluster._read }}"
    when: "{{ __firewall_has_balancer and 'cluster_balancer_certificates' | aurora.cluster._read | length > 0 }}"
__firewall_tcp_routes: "{{ hostvars | aurora.cluster._routes(groups) | selectattr('networks') if __firewall_has_balancer else [] }}"
__firewall_teams: "{{ 'firewall_team_cidrs' | aurora.cluster._read }}"
# What the clients need. Without TLS, these ports would show passwords or the output of all tasks.
__firewall_team_ports: "{{ __firewall_client_ports | aurora.cluster._wanted | map(attribute='port') | map('int') | select
  if __firewall_security == 'tls' else [] }}"
__firewall_client_ports:
  - port: "{{ hostvars | aurora.cluster.setting(groups, 'aurora_scheduler_tls_port', inventory_hostname) }}"
    when: "{{ 'aurora_scheduler' in group_names }}"
  - port: "{{ hostvars | aurora.cluster.setting(groups, 'mesos_slave_observer_port', inventory_hostname) }}"
    when: "{{ 'mesos_slave' in group_names and not __firewall_observer_is_open | default(false) }}"
__firewall_security: "{{ 'none' if __firewall_runs_open | default(false) else aurora_cluster_security | default('') | aurora.cluster._level }}"
# This port has no TLS, and without the guard anybody can end the scheduler there. So a secured one is not public with a range, but only by its name.
__firewall_closed: "{{ [__firewall_scheduler_port] | difference(__firewall_public | map('string'))
  if __firewall_security != 'none' and 'aurora_scheduler' in group_names else [] }}"
__firewall_scheduler_port: "{{ hostvars | aurora.cluster.setting(groups, 'aurora_scheduler_http_port', inventory_hostname) | string }}"
