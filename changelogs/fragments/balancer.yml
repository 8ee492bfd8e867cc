---
major_changes:
  - cluster_balancer - the new optional component gives jobs an address for HTTP, HTTPS and WebSockets, with Debian's HAProxy.
    Add the group ``cluster_balancer`` and set ``cluster_balancer_routes``. The playbook ``balancer_absent`` removes it.
minor_changes:
  - instances_cloudstack, instances_exoscale - ``instances_cloudstack_public_ports`` and ``instances_exoscale_public_ports`` open ports to everybody.
