---
breaking_changes:
  - The default of ``aurora_cluster_security`` is ``tls``, so that nobody without a login runs a job. If a cluster runs open and its inventory names no
    level, ``site``, the roles and the other playbooks that deploy stop before any change. Run ``secure``, or write ``aurora_cluster_security=none``.
    Until then, operations such as ``status``, ``backup``, ``drain`` and ``restore`` work as before.
    A new cluster, also of only ZooKeeper, writes its secrets to ``.secrets`` beside the inventory. Keep them, because later runs need them.
    If that place is read-only, set ``aurora_cluster_secrets_directory``.
  - An inventory that joins other people's Mesos or ZooKeeper must set ``aurora_cluster_security``, because no default can know their level.
    A role on a machine outside its group needs ``none``.
  - The default of ``aurora_scheduler_tls_port`` is 8443, so that logins are encrypted. A cluster with ``tls`` gets the proxy with its next ``site``.
    Open the port to your clients, and write the members' settings again with ``client_settings``. The value 0 keeps the proxy off.
    Without internet access, run ``bundle`` again, because the proxy needs nginx.
minor_changes:
  - The clouds open port 8443 to the administrators' networks too.
  - The first run of a secured cluster ends with the advice to keep its secrets.
