---
minor_changes:
  - cluster_balancer - every balancer serves its TCP routes at ``127.0.0.100`` too. With ``cluster_balancer_local``, it serves nothing else.
    Give each agent such a balancer, and tasks keep their database while another machine reboots. The shop does so now.
  - cluster_balancer - a balancer starts before the agent of its machine, and with cgroup version 2 stops after the tasks.
    The next ``site`` reloads each balancer once.
  - playbooks - ``update_machines``, ``balancer_absent`` and ``reset`` name the TCP routes that other machines are connected to before they stop a balancer.
bugfixes:
  - preflight - a program on ``127.0.0.1`` no longer blocks a TCP route with the same port, unless the route has ``networks``.
