---
security_fixes:
  - >-
    With ``tls``, monitoring and playbooks such as ``drain`` and ``backup`` sent the operator's password unencrypted to the schedulers' port 8081.
    They now use the proxy, or call a scheduler on its own machine. If you have your own firewall, open port 8443 between the machines.
    Then run ``aurora.cluster.site``, which moves monitoring to the proxy. If others could read your network, change the passwords with
    ``aurora.cluster.rotate`` afterwards.
