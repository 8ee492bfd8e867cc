---
breaking_changes:
  - >-
    Scheduler, upstream - in a secured cluster, it no longer starts without the guard, because anybody could then read all jobs. Playbooks check that the
    guard compiles before they stop a scheduler, and ``status`` names a scheduler that lacks it. For a fork, or a Java without a compiler, set
    ``aurora_scheduler_allow_unguarded: true``.
  - >-
    Scheduler, upstream - with ``tls``, port 8083 asks for a client certificate, so that only the cluster's machines reach the stored jobs.
    If you read metrics there,
    show the machine's certificate, or set ``LIBPROCESS_SSL_REQUIRE_CLIENT_CERT: false`` in ``aurora_scheduler_environment``.
  - >-
    Clusters with passwords - resource providers are refused, because they could add resources to an agent without a login.
    For a provider of your own, set ``resource_provider_config_dir`` in
    ``mesos_slave_options``.
  - >-
    Clusters with passwords - the masters recognise each other by their names' addresses, so that no other machine can damage their registry.
    If your DNS gives a master another address than its own, as behind NAT,
    preflight refuses. Set ``advertise_ip`` in that master's ``mesos_master_options`` to its own address.
security_fixes:
  - >-
    The masters of a secured cluster drop the replicated log's messages from non-members. ``status`` names a master that another ignores, and ``audit``
    names each log that listens to anyone.
bugfixes:
  - The upstream scheduler loads its guard, and the corrected ZooKeeper client of 0.26 and 0.27, with a full disk too.
  - A run fails if it cannot read ``log/recovered`` of a restarted upstream scheduler, instead of restarting the next one.
