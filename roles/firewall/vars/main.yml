---
__firewall_rules: /etc/aurora-cluster/firewall.nft
# For nft, because sudo may leave out sbin.
__firewall_path: /usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
__firewall_unit: aurora-cluster-firewall
# Debian's unit clears all tables when it starts, reloads and stops. The last of its drop-ins, so that none takes away what this one adds.
__firewall_drop_in: /etc/systemd/system/nftables.service.d/zz-{{ __firewall_unit }}.conf
__firewall_units: "{{ {
    '/etc/systemd/system/' ~ __firewall_unit ~ '.service': {'content': lookup('ansible.builtin.template', 'firewall.service.j2')} | combine(__firewall_rights),
    __firewall_drop_in: {'content': lookup('ansible.builtin.template', 'nftables.conf.j2')} | combine(__firewall_rights)} }}"
# What the plan compares.
__firewall_files: "{{ __firewall_units | combine({__firewall_rules: {'content': lookup('ansible.builtin.template', 'firewall.nft.j2'), 'mode': '0600'}}) }}"
__firewall_rights: {owner: root, group: root, mode: "0644"}
# By which addresses the machines know each other, and the controller them.
__firewall_machines: "{{ groups['aurora_cluster'] | map('extract', hostvars) }}"
__firewall_members: "{{ (__firewall_machines | map(attribute='cluster_address', default=[]) | list + __firewall_machines
  | map(attribute='ansible_host', default=[]) | list) | flatten | select('match', '([0-9]+[.]){3}[0-9]+$|[0-9a-fA-F]*:[0-9a-fA-F:.]*$') | unique | sort }}"
__firewall_allowed: "{{ __firewall_members + __firewall_admins }}"
__firewall_admins: "{{ 'firewall_admin_cidrs' | aurora.cluster._read }}"
__firewall_public: "{{ 'firewall_public_ports' | aurora.cluster._read + __firewall_balancer_ports }}"
__firewall_balancer_ports: "{{ [] if 'cluster_balancer' not in group_names else ['cluster_balancer_port' | aurora.cluster._read]
  + (['cluster_balancer_https_port' | aurora.cluster._read] if 'cluster_balancer_certificates' | aurora.cluster._read else []) }}"
__firewall_tcp_routes: "{{ hostvars | aurora.cluster._routes(groups) | selectattr('networks') if 'cluster_balancer' in group_names else [] }}"
__firewall_teams: "{{ 'firewall_team_cidrs' | aurora.cluster._read }}"
# What the clients need. Without TLS, these ports would show passwords or the output of all tasks.
__firewall_team_ports: "{{ (([aurora_scheduler_tls_port | default(0)] if 'aurora_scheduler' in group_names else [])
  + ([hostvars | aurora.cluster.setting(groups, 'mesos_slave_observer_port', inventory_hostname)] if 'mesos_slave' in group_names else []))
  | map('int') | select if aurora_cluster_security | default('none') == 'tls' else [] }}"
# Who reaches a scheduler can end it without a login. So a secured one is not public with a range of ports, but only where its port is named.
__firewall_closed: "{{ [hostvars | aurora.cluster.setting(groups, 'aurora_scheduler_http_port', inventory_hostname) | string]
  | difference(__firewall_public | map('string'))
  if aurora_cluster_security | default('none') != 'none' and 'aurora_scheduler' in group_names else [] }}"
