---
# The part of a plan that stops this machine's load balancer.
- name: Find the connections from other machines to the TCP routes
  aurora.cluster.route_connection_info:
  register: __aurora_cluster_connected

- name: Show the TCP routes that lose connections
  aurora.cluster.show:
    lines:
      - "{{ inventory_hostname }}: when its balancer stops, other machines lose these TCP routes: {{ __aurora_cluster_connected.routes | join(', ') }}."
      - Tasks are not affected if they use a balancer on their own agent. See "Reach a job from another job" in the collection's docs/services.md.
  when: __aurora_cluster_connected.routes | length > 0
