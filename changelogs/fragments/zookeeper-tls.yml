---
security_fixes:
  - >-
    With ``tls``, masters, schedulers and executors log in to the cluster's ZooKeeper over TLS, at the new port 2191. They used to send their
    passwords in clear text. ``zookeeper_tls_port`` sets another port, and 0 turns this off.
breaking_changes:
  - >-
    If you have your own firewall, open ZooKeeper's new TLS port 2191 between the machines. Until then, ``site`` warns, ``audit`` fails, and
    logins stay unencrypted. If another program has that port, set ``zookeeper_tls_port``. Running tasks use TLS after their next start.
    Restart them, and then run ``rotate``.
  - >-
    ZooKeeper sees its TLS clients at 127.0.0.2, also the balancers and monitoring. If your own ACLs use the scheme ``ip``, replace it with a
    ``digest`` login before the upgrade, or set ``zookeeper_tls_port: 0``.
