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
      # It starts before the agent, and stops after the tasks, whose scopes are in that slice.
      unit_section: {Before: mesos-agent.service mesos.slice}
      service_section: "{{ __cluster_balancer_service_section | combine(__cluster_balancer_haproxy_section) }}"
      environment_file: /etc/default/cluster-balancer
      environment: {status_port: "{{ 'cluster_balancer_status_port' | aurora.cluster._read }}"}
      directories:
        - path: /etc/aurora-cluster
        - path: /etc/cluster-balancer
        - {path: /var/lib/aurora-cluster-balancer, owner: cluster-balancer, group: cluster-balancer, mode: "0700"}
      files: "{{ __cluster_balancer_files }}"
      user_files: "{{ __cluster_balancer_login_file }}"
      programs:
        - install_method: "{{ cluster_balancer_install_method }}"
          package: "{{ cluster_balancer_package_name }}"
          version: "{{ cluster_balancer_package_version }}"
          dependencies: "{{ cluster_balancer_package_dependencies }}"
    - unit: cluster-balancer-watcher.service
      description: Watcher that copies the instances from ZooKeeper into the load balancer
      user: cluster-balancer
      group: cluster-balancer
      exec_start: "{{ __cluster_balancer_watcher }} watch"
      # At shutdown, it then runs for as long as HAProxy does.
      unit_section: {Before: cluster-balancer.service}
      service_section: "{{ __cluster_balancer_service_section | combine({'PrivateTmp': 'yes'}) }}"
      environment_file: /etc/default/cluster-balancer-watcher
      environment: {}
      directories:
        - path: /usr/local/lib/cluster-balancer
        - path: /usr/local/lib/cluster-balancer/announcements
      files:
        - path: /usr/local/lib/cluster-balancer/runtime.py
          src: runtime.py
        - path: /usr/local/lib/cluster-balancer/watcher.py
          src: watcher.py
        - "{{ '/usr/local/lib/cluster-balancer' | aurora.cluster._announcements_package }}"
      programs: []
  settings: {path: /etc/default/cluster-balancer, form: flags, names: [status_port]}
  ask: {host: "{{ inventory_hostname }}", address: "{{ _common_address }}", setting: status_port, port: "{{ cluster_balancer_status_port }}"}

__cluster_balancer_state: /var/lib/aurora-cluster-balancer
__cluster_balancer_working: /etc/aurora-cluster/working-balancer.tar # exists only during a change
__cluster_balancer_watcher: /usr/bin/python3 -B /usr/local/lib/cluster-balancer/watcher.py /etc/cluster-balancer {{ __cluster_balancer_state }}
__cluster_balancer_service_section:
  NoNewPrivileges: "yes"
  ProtectHome: "yes"
  ProtectSystem: full
# No PrivateTmp: once /tmp has been emptied, systemd could run neither ExecReload nor ExecStop. TemporaryFileSystem would need the right to mount.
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
__cluster_balancer_login_copy: /etc/aurora-cluster/cluster-balancer-zookeeper.json
__cluster_balancer_login_file: "{{ hostvars | aurora.cluster._login_copy(groups, __cluster_balancer_login, __cluster_balancer_login_copy) }}"
__cluster_balancer_copy_login: >-
  {% if __cluster_balancer_login -%}
  -+/usr/bin/install --no-target-directory --owner=cluster-balancer --mode=0400
  {{ __cluster_balancer_login_copy if __cluster_balancer_login_file else __cluster_balancer_login }} {{ __cluster_balancer_state }}/login.json
  {%- else -%}
  /bin/rm -f {{ __cluster_balancer_state }}/login.json
  {%- endif %}

__cluster_balancer_local: "{{ 'cluster_balancer_local' | aurora.cluster._read }}"
__cluster_balancer_stop_wait: "{{ 'cluster_balancer_stop_wait' | aurora.cluster._read }}"
__cluster_balancer_routes: "{{ hostvars | aurora.cluster._routes(groups) }}"
# What the templates get as `balancer`.
__cluster_balancer_values:
  settings: /etc/cluster-balancer
  state: "{{ __cluster_balancer_state }}"
  log: /dev/log
  local: "{{ __cluster_balancer_local }}"
  routes: "{{ __cluster_balancer_routes | selectattr('listen') | list if __cluster_balancer_local else __cluster_balancer_routes }}"
  certificates: "{{ __cluster_balancer_certificates }}"
  tcp_clients: "{{ [] if __cluster_balancer_local else hostvars | aurora.cluster._tcp_clients(groups) }}"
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
# A removal runs on every machine.
__cluster_balancer_watched:
  - "{{ {} if _common_removing is defined else hostvars
    | aurora.cluster._watcher_settings(groups, __cluster_balancer_local, __cluster_balancer_stop_wait) }}"
  - program: "{{ cluster_balancer_program }}"

__cluster_balancer_files:
  - path: /etc/cluster-balancer/watcher.json
    content: "{{ __cluster_balancer_watched | combine | to_nice_json }}"
    group: cluster-balancer
  - path: /etc/cluster-balancer/haproxy.cfg
    template: haproxy.cfg.j2
    template_vars: &values {balancer: "{{ __cluster_balancer_values }}", draft: false}
    group: cluster-balancer
    mode: "{{ '0640' if __cluster_balancer_has_lines else '0644' }}"
    secret: "{{ __cluster_balancer_has_lines }}"
  - path: /etc/cluster-balancer/routes.map
    template: routes.map.j2
    template_vars: *values
    group: cluster-balancer
  - path: /etc/cluster-balancer/certificates.list
    template: certificates.list.j2
    template_vars: *values
    group: cluster-balancer
  - "{{ __cluster_balancer_certificates | aurora.cluster._certificate_files('cluster-balancer') }}"
__cluster_balancer_certificates: "{{ hostvars | aurora.cluster._balancer_certificates(groups, inventory_hostname, _common_secrets_directory) }}"
# The user's lines may contain passwords.
__cluster_balancer_has_lines: "{{ ['global_lines', 'frontend_lines', 'backend_lines'] | map('extract', __cluster_balancer_values) is any }}"
