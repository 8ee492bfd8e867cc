---
security_fixes:
  - >-
    With ``tls``, masters, schedulers and executors log in to the cluster's ZooKeeper over TLS, at the new port 2191. They used to send their
    passwords in clear text. ``zookeeper_tls_port`` sets another port, and 0 turns this off.
breaking_changes:
  - >-
    Clusters with passwords - daemons log in to ZooKeeper at the new TLS port 2191, so that their passwords are encrypted.
    If you have your own firewall, open that port between the machines. Until then, ``site`` warns, ``audit`` fails, and
    logins stay unencrypted. If another program has that port, set ``zookeeper_tls_port``. Running tasks use TLS after their next start.
    Restart them, and then run ``rotate``.
  - >-
    Clusters with passwords - the port that encrypts the logins shows its clients to ZooKeeper at 127.0.0.2, also the balancers and monitoring.
    If your own ACLs use the scheme ``ip``, replace it with a
    ``digest`` login before the upgrade, or set ``zookeeper_tls_port: 0``.
