---
cluster_balancer_install_method: package
cluster_balancer_package_name: haproxy
cluster_balancer_package_version: "*"
cluster_balancer_package_dependencies: [python3-kazoo]
cluster_balancer_package_source: {}
cluster_balancer_program: /usr/sbin/haproxy

cluster_balancer_routes: {}
cluster_balancer_certificates: {}
cluster_balancer_redirect: false

cluster_balancer_local: false
cluster_balancer_addresses: [0.0.0.0]
cluster_balancer_port: 80
cluster_balancer_https_port: 443
cluster_balancer_status_port: 8190
cluster_balancer_proxy_cidrs: []
cluster_balancer_access_log: true

cluster_balancer_connect_timeout: 2
cluster_balancer_client_timeout: 75
cluster_balancer_server_timeout: 60
cluster_balancer_tunnel_timeout: 3600
cluster_balancer_stop_wait: 10

cluster_balancer_global_lines: []
cluster_balancer_frontend_lines: []
cluster_balancer_backend_lines: []

cluster_balancer_health_timeout: 60
