---
breaking_changes:
  - >-
    The upstream scheduler of a secured cluster no longer starts without the guard, because anybody could then read all jobs. Playbooks check that the
    guard compiles before they stop a scheduler, and ``status`` names a scheduler that lacks it. For a fork, or a Java without a compiler, set
    ``aurora_scheduler_allow_unguarded: true``.
  - >-
    With ``tls``, port 8083 of the upstream scheduler asks for a client certificate, so that no stranger reaches the stored jobs. If you read metrics there,
    show the machine's certificate, or set ``LIBPROCESS_SSL_REQUIRE_CLIENT_CERT: false`` in ``aurora_scheduler_environment``.
  - >-
    An agent of a secured cluster refuses resource providers, which needed no login. For a provider of your own, set ``resource_provider_config_dir`` in
    ``mesos_slave_options``.
  - >-
    The masters of a secured cluster recognise each other by their names' addresses. If your DNS gives a master another address than its own, as behind NAT,
    preflight refuses. Set ``advertise_ip`` in that master's ``mesos_master_options`` to its own address.
security_fixes:
  - >-
    The masters of a secured cluster drop the replicated log's messages from non-members. ``status`` names a master that another ignores, and ``audit``
    names each log that listens to anyone.
bugfixes:
  - The upstream scheduler loads its guard, and the corrected ZooKeeper client of 0.26 and 0.27, with a full disk too.
  - A run fails if it cannot read ``log/recovered`` of a restarted upstream scheduler, instead of restarting the next one.
