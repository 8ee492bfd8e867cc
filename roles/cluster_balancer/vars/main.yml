---
# The description of this component. The entry points of _common read it.
__cluster_balancer_about:
  component: cluster_balancer
  title: the load balancer
  daemons:
    - unit: cluster-balancer.service
      description: Load balancer for Aurora jobs (HAProxy)
      user: cluster-balancer
      group: cluster-balancer
      exec_start: "{{ cluster_balancer_program }} -Ws -f {{ __cluster_balancer_state }}/haproxy.cfg"
      # A reload takes new settings and a new program, and closes no connection. So it replaces every restart.
      exec_reload: ["{{ __cluster_balancer_copy_login }}", "{{ __cluster_balancer_watcher }} reload $MAINPID"]
      unit_section: {}
      service_section: "{{ __cluster_balancer_service_section | combine(__cluster_balancer_haproxy_section) }}"
      environment_file: /etc/default/cluster-balancer
      environment: {status_port: "{{ 'cluster_balancer_status_port' | aurora.cluster._read }}"}
      directories:
        /etc/aurora-cluster: &directory {owner: root, group: root, mode: "0755"}
        /etc/cluster-balancer: *directory
        /var/lib/aurora-cluster-balancer: {owner: cluster-balancer, group: cluster-balancer, mode: "0700"}
      files: "{{ __cluster_balancer_files }}"
      user_files: "{{ __cluster_balancer_login_file }}"
      programs: "{{ cluster_balancer_install_method | aurora.cluster.programs(cluster_balancer_package_name, cluster_balancer_package_version,
        cluster_balancer_package_dependencies) }}"
    - unit: cluster-balancer-watcher.service
      description: Watcher that copies the instances from ZooKeeper into the load balancer
      user: cluster-balancer
      group: cluster-balancer
      exec_start: "{{ __cluster_balancer_watcher }} watch"
      # At shutdown, it then runs for as long as HAProxy does.
      unit_section: {Before: cluster-balancer.service}
      service_section: "{{ __cluster_balancer_service_section }}"
      environment_file: /etc/default/cluster-balancer-watcher
      environment: {}
      directories: {/usr/local/lib/cluster-balancer: *directory, /usr/local/lib/cluster-balancer/announcements: *directory}
      files: "{{ __cluster_balancer_watcher_files | combine('/usr/local/lib/cluster-balancer' | aurora.cluster._announcements_package) }}"
      programs: []
  settings: {path: /etc/default/cluster-balancer, form: flags, names: [status_port]}
  ask: {host: "{{ inventory_hostname }}", address: "{{ _common_address }}", setting: status_port, port: "{{ cluster_balancer_status_port }}"}

__cluster_balancer_state: /var/lib/aurora-cluster-balancer
__cluster_balancer_working: /etc/aurora-cluster/working-balancer.tar # exists only during a change
__cluster_balancer_watcher: /usr/bin/python3 -B /usr/local/lib/cluster-balancer/watcher.py /etc/cluster-balancer {{ __cluster_balancer_state }}
__cluster_balancer_watcher_files:
  /usr/local/lib/cluster-balancer/runtime.py:
    content: "{{ lookup('ansible.builtin.file', 'runtime.py', rstrip=false) }}"
    <<: &readable {owner: root, group: root, mode: "0644"}
  /usr/local/lib/cluster-balancer/watcher.py:
    content: "{{ lookup('ansible.builtin.file', 'watcher.py', rstrip=false) }}"
    <<: *readable
__cluster_balancer_service_section:
  NoNewPrivileges: "yes"
  PrivateTmp: "yes"
  ProtectHome: "yes"
  ProtectSystem: full
__cluster_balancer_haproxy_section:
  Type: notify
  AmbientCapabilities: CAP_NET_BIND_SERVICE
  ExecStartPre: ["{{ __cluster_balancer_copy_login }}", "{{ __cluster_balancer_watcher }} prepare"]
  ExecStop: "{{ __cluster_balancer_watcher }} stop $MAINPID"
  KillMode: mixed
  LimitNOFILE: 65536
  SuccessExitStatus: 143
  SyslogLevel: notice # above the access log, which `collect` leaves out
  TimeoutStopSec: "{{ 'cluster_balancer_stop_wait' | aurora.cluster._read + 60 }}"

# The executors' login for ZooKeeper, if the user has set one: from mesos_slave_files, or else the file at the same path on this machine.
__cluster_balancer_login: "{{ (hostvars | aurora.cluster._announcing(groups)).login if 'cluster_balancer' in group_names else '' }}"
__cluster_balancer_login_source: "{{ hostvars | aurora.cluster._login_file(groups, __cluster_balancer_login) }}"
__cluster_balancer_login_copy: /etc/aurora-cluster/cluster-balancer-zookeeper.json
__cluster_balancer_login_file: "{{ {__cluster_balancer_login_copy: __cluster_balancer_login_source
  | combine({'owner': 'root', 'group': 'root', 'mode': '0600'})} if __cluster_balancer_login_source else {} }}"
__cluster_balancer_copy_login: "{{ '-+/usr/bin/install --no-target-directory --owner=cluster-balancer --mode=0400 '
  ~ (__cluster_balancer_login_copy if __cluster_balancer_login_source else __cluster_balancer_login) ~ ' ' ~ __cluster_balancer_state ~ '/login.json'
  if __cluster_balancer_login else '/bin/rm -f ' ~ __cluster_balancer_state ~ '/login.json' }}"

# What the templates get as `balancer`.
__cluster_balancer_values:
  settings: /etc/cluster-balancer
  state: "{{ __cluster_balancer_state }}"
  log: /dev/log
  routes: "{{ hostvars | aurora.cluster._routes(groups) }}"
  certificates: "{{ hostvars | aurora.cluster._balancer_certificates(groups, _common_certified, _common_secrets_directory) }}"
  tcp_clients: "{{ hostvars | aurora.cluster._tcp_clients(groups) }}"
  status_address: "{{ _common_address }}"
  addresses: "{{ 'cluster_balancer_addresses' | aurora.cluster._read }}"
  port: "{{ 'cluster_balancer_port' | aurora.cluster._read }}"
  https_port: "{{ 'cluster_balancer_https_port' | aurora.cluster._read }}"
  status_port: "{{ 'cluster_balancer_status_port' | aurora.cluster._read }}"
  proxy_cidrs: "{{ 'cluster_balancer_proxy_cidrs' | aurora.cluster._read }}"
  redirect: "{{ 'cluster_balancer_redirect' | aurora.cluster._read }}"
  access_log: "{{ 'cluster_balancer_access_log' | aurora.cluster._read }}"
  connect_timeout: "{{ 'cluster_balancer_connect_timeout' | aurora.cluster._read }}"
  client_timeout: "{{ 'cluster_balancer_client_timeout' | aurora.cluster._read }}"
  server_timeout: "{{ 'cluster_balancer_server_timeout' | aurora.cluster._read }}"
  tunnel_timeout: "{{ 'cluster_balancer_tunnel_timeout' | aurora.cluster._read }}"
  global_lines: "{{ 'cluster_balancer_global_lines' | aurora.cluster._read }}"
  frontend_lines: "{{ 'cluster_balancer_frontend_lines' | aurora.cluster._read }}"
  backend_lines: "{{ 'cluster_balancer_backend_lines' | aurora.cluster._read }}"
__cluster_balancer_watched: "{{ hostvars | aurora.cluster._watcher_settings(groups) | combine({'program': cluster_balancer_program,
  'stop_wait': 'cluster_balancer_stop_wait' | aurora.cluster._read if groups['cluster_balancer'] | default([]) | length > 1 else 0}) }}"
# The user's lines may contain passwords.
__cluster_balancer_files: >-
  {%- set balancer = __cluster_balancer_values -%}
  {%- set rights = {'owner': 'root', 'group': 'cluster-balancer', 'mode': '0644'} -%}
  {%- set files = {balancer.settings ~ '/watcher.json': dict(rights, content=__cluster_balancer_watched | to_nice_json)} -%}
  {%- for name in ['haproxy.cfg', 'routes.map', 'certificates.list'] -%}
  {%-   set content = lookup('ansible.builtin.template', name ~ '.j2', template_vars={'balancer': balancer, 'draft': false}) -%}
  {%-   set secret = name == 'haproxy.cfg' and (balancer.global_lines + balancer.frontend_lines + balancer.backend_lines) | length > 0 -%}
  {%-   set _ = files.update({balancer.settings ~ '/' ~ name: dict(rights, content=content, secret=secret, mode='0640' if secret else '0644')}) -%}
  {%- endfor -%}
  {%- for certificate in balancer.certificates -%}
  {%-   set _ = files.update({certificate.path: dict(rights, content=certificate.content, secret=true, mode='0640')}) -%}
  {%- endfor -%}
  {{- files -}}
