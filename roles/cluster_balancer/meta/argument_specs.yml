---
argument_specs:
  main:
    short_description: Install, configure, start and check the load balancer
    version_added: 1.0.0
    description: The entry points install, configure, service and health, in this order.
    options: &options
      cluster_balancer_install_method:
        description: Where the programs come from. With V(none), they are installed already.
        type: str
        choices: [package, none]
        default: package
      cluster_balancer_package_name:
        description: The HAProxy package.
        type: str
        default: haproxy
      cluster_balancer_package_version:
        description: The package version. An asterisk matches any characters.
        type: str
        default: "*"
      cluster_balancer_package_dependencies:
        description: Packages to install with it.
        type: list
        elements: str
        default: [python3-kazoo]
      cluster_balancer_package_source:
        description: Where the packages come from. If empty, the machine's own apt sources are used.
        type: dict
        default: {}
        options:
          url:
            description: An apt repository.
            type: str
          suites:
            description: Its suites; C(./) for a repository without them.
            type: list
            elements: str
          components:
            description: Its components.
            type: list
            elements: str
          signed_by:
            description: Its key, as text, URL or file on the machine.
            type: str
          directory:
            description: A directory on the controller with the package and its dependencies, as C(.deb) files.
            type: path
          deb:
            description: A single package file, as a path on the controller or a URL.
            type: str
          checksum:
            description: The checksum of that file, as V(sha256:…).
            type: str
      cluster_balancer_program:
        description: The HAProxy program, version 2.6 or later.
        type: path
        default: /usr/sbin/haproxy
      cluster_balancer_routes:
        description: >-
          Host name, host name with a path, or V(*) -> the job as C(ROLE/ENVIRONMENT/NAME). Instead of the job, a dictionary can have C(job), C(port)
          (the name of a port, by default the primary port), C(health) (a path for health checks), C(timeout) (seconds), C(sticky), C(keepalive),
          C(retry), C(standby) and C(protocol). A route with the protocol V(tcp) has a plain name, C(listen) and C(networks).
          See docs/services.md.
        type: dict
        default: {}
      cluster_balancer_certificates:
        description: >-
          Host name, wildcard or V(*) -> a PEM file on the controller with certificate and key, a dictionary with the files C(certificate) and C(key),
          or V(authority) for a certificate from the cluster's authority. If it is empty, HTTPS is off.
        type: dict
        default: {}
      cluster_balancer_redirect:
        description: Whether HTTP redirects to HTTPS if the name has a certificate.
        type: bool
        default: false
      cluster_balancer_local:
        description: Whether the balancer serves only the TCP routes, and only at C(127.0.0.100). Only its own machine can then use it.
        type: bool
        default: false
        version_added: 2.0.0
      cluster_balancer_addresses:
        description: The IP addresses for HTTP and HTTPS. Add V(::) for IPv6.
        type: list
        elements: str
        default: [0.0.0.0]
      cluster_balancer_port:
        description: The port for HTTP.
        type: int
        default: 80
      cluster_balancer_https_port:
        description: The port for HTTPS.
        type: int
        default: 443
      cluster_balancer_status_port:
        description: The port for health, metrics and the list of instances, on the machine's cluster address.
        type: int
        default: 8190
      cluster_balancer_proxy_cidrs:
        description: The addresses or networks of proxies in front, whose C(X-Forwarded-For) and C(X-Forwarded-Proto) are trusted.
        type: list
        elements: str
        # With a default here, Ansible would refuse a list whose items are all commented out.
      cluster_balancer_access_log:
        description: Whether each request is logged in the journal.
        type: bool
        default: true
      cluster_balancer_connect_timeout:
        description: Seconds to connect to an instance, before the next instance is tried.
        type: int
        default: 2
      cluster_balancer_client_timeout:
        description: Seconds that a client may be silent, during a request or between two. It must be longer than the idle time-out of a proxy in front.
        type: int
        default: 75
      cluster_balancer_server_timeout:
        description: Seconds that an instance may be silent during a request.
        type: int
        default: 60
      cluster_balancer_tunnel_timeout:
        description: Seconds that a WebSocket may be idle. It is also the time that open connections get after a reload.
        type: int
        default: 3600
      cluster_balancer_stop_wait:
        description: Seconds that one of several balancers goes on serving after its health address has begun to fail, when it stops.
        type: int
        default: 10
      cluster_balancer_global_lines:
        description: Additional lines for HAProxy's C(global) section. They may begin further sections.
        type: list
        elements: str
        default: []
      cluster_balancer_frontend_lines:
        description: Additional lines for the frontend of HTTP and HTTPS. Their rules apply before the headers are set and the route is chosen.
        type: list
        elements: str
        default: []
      cluster_balancer_backend_lines:
        description: Additional lines for the backend of every route, such as C(balance source). C(default-server) is not supported.
        type: list
        elements: str
        default: []
      cluster_balancer_health_timeout:
        description: Seconds until the balancer must have read its instances from ZooKeeper.
        type: int
        default: 60
  install:
    short_description: Install HAProxy
    description: Installs the software according to O(cluster_balancer_install_method). Does not start anything.
    options: *options
  configure:
    short_description: Write the settings and units of the load balancer
    description: Writes the routes, the certificates, the watcher and the units.
    options: *options
  service:
    short_description: Start the load balancer, or reload it with new settings
    description: A reload closes no connection.
    options: *options
  health:
    short_description: Wait until the load balancer is ready
    description: Checks both units, and that the watcher can read ZooKeeper.
    options: *options
  restart:
    short_description: Reload HAProxy and restart the watcher, with their current settings
    description: The playbook C(update_machines) uses it after updates.
    options: *options
  uninstall:
    short_description: Remove the load balancer from the machine
    description: Stops the units, and removes their settings and keys. The HAProxy package stays.
    options: *options
  look:
    short_description: Read the state of the load balancer, and change nothing
    description: Reads the versions and the deployed settings, and keeps them as facts for the plan.
    options: *options
