---
minor_changes:
  - In a cluster with a balancer, an announced task leaves ZooKeeper and serves on for ``mesos_slave_stop_delay`` seconds before it stops. A drain waits until
    moved instances answer, and the plan warns if a drain takes a route's last instance.
  - The playbook ``status`` lists routes, ``drill`` counts failed requests, and the monitoring has graphs and an alert for routes. Prometheus also scrapes
    jobs that announce a port named ``metrics``.
  - The cluster of ``make up`` has a balancer on ``devtools1``, and the web job ``hello_web`` behind it.
