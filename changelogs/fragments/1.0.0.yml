---
release_summary: >-
  Services get an address behind a load balancer, and teams deploy and debug their jobs from their own computers. The collection removes and overwrites only
  what it installed. Playbooks, variables and stored data of all earlier releases keep working. Before you upgrade, read "From 0.4" in ``docs/porting.md``.
major_changes:
  - >-
    cluster_balancer - this new, optional component gives jobs an address for HTTP, HTTPS and WebSockets, with Debian's HAProxy. Updates and drains take an
    instance out of its route before they stop it. ``status``, ``drill`` and the monitoring cover the routes. ``balancer_absent`` removes it.
  - >-
    Teams - ``aurora_cluster_job_roles`` gives a role its Unix user, directories and secrets on every agent. ``aurora_cluster_logins`` gives people their
    own logins at the scheduler and the observer.
  - >-
    Clients - ``aurora`` and ``aurora-admin`` install with ``pipx`` and need no access to ZooKeeper. The new playbook ``client_settings`` writes a user's
    settings. ``firewall_team_cidrs`` opens only the clients' ports.
minor_changes:
  - >-
    Clients - the new command ``aurora task logs`` prints and follows a task's output without SSH. Every command has help and Bash completion.
  - >-
    aurora_scheduler - releases 0.26 and 0.27 of the upstream scheduler run on Debian's Java. Preflight checks ``aurora_scheduler_options`` against the
    flags of the release.
  - >-
    Drains wait for the SLA policies of jobs on the upstream scheduler. After ``mesos_slave_drain_timeout``, a drain continues with a warning. With
    ``mesos_slave_drain_strict_sla``, it stops instead.
  - >-
    packages - builds on the first machine of ``devtools`` if the controller cannot build. ``packages_build_machine`` names another machine.
  - >-
    ``aurora_cluster_untested_systems: true`` admits machines with Ubuntu 24.04. The collection has not been tested there.
  - >-
    cluster_monitoring - new alerts cover crashing services, failed scheduler backups, expiring certificates and exhausted inodes. ``-e
    cluster_monitoring_test_alert=true`` sends a test alert.
  - >-
    Generated certificates are renewed in the last third of their life.
  - >-
    status - names the first certificate to expire, waiting tasks and drained agents. A full or read-only data disk makes the cluster unhealthy.
  - >-
    jobs - the plan refuses jobs that exceed a quota or a limit. The message for a failed job shows the end of its standard error. ``jobs_environment``
    gives job files their environment variables.
  - >-
    Installations wait up to ten minutes for apt's locks. They follow the machine's pins and holds, remove none of your packages, and
    do not run ``needrestart``.
  - >-
    ``playbooks/README.md`` lists all playbooks for users. ``ansible-doc`` lists only the filters for users. All other filters keep working.
security_fixes:
  - >-
    Downloads no longer pass a login from ``~/.netrc`` to GitHub or to the target of a redirect. A password in an address no longer appears in
    messages.
  - >-
    With ``aurora_scheduler_tls_port``, the clients on ``devtools`` use TLS. They never follow a redirect to plain HTTP with a password.
  - >-
    jobs - plans and messages hide the values of ``jobs_bind`` that come from a vault or look like secrets. Only its owner can read ``jobs_plan_file``.
  - >-
    instances_local - apt-cacher-ng listened on all addresses after a reboot. The role now disables Debian's unit when it installs the package. On a
    computer that already has the package, run ``systemctl disable --now apt-cacher-ng``.
bugfixes:
  - >-
    reset, monitoring_absent - remove only what the collection installed. ``reset_data`` keeps mounts and scheduler backups inside a data directory. With
    a fact cache, ``site`` no longer installs removed monitoring again.
  - >-
    site, monitoring - a first installation no longer overwrites a unit or file of your own. An existing node exporter is used as it is. A new
    data directory that contains other files is refused.
  - >-
    jobs - removes jobs only if all other selected jobs are running or have finished. A broken link or an empty job file no longer removes a job.
  - >-
    jobs - reads each job file separately, and finds includes wherever ``aurora`` finds them. A comma at the end of ``jobs_from`` no longer deploys the
    current directory.
  - >-
    Job files - a division that comes out even gives a whole number, also in a file with an f-string. An SLA policy without ``duration_secs`` has its
    default again.
  - >-
    update_machines - plans each machine with its own options. A resumed run keeps an operator's drain. Reboots work with cloud-init and ``molly-guard``.
    The run names other services that the update has stopped, and respects ``systemd-inhibit``.
  - >-
    update_machines - an upgrade to Debian 13 fails if packages are kept back or the machine still reports Debian 12. It used to report success.
  - >-
    cluster_monitoring - values from a vault reach Alertmanager decrypted. The run fails if a receiver is invalid or Alertmanager does not start.
    Preflight refuses a data directory that Prometheus cannot use.
  - >-
    Playbooks read booleans and lists in the same way as preflight. They refuse misspelt options, and a ``--limit`` that would leave them nothing to do.
  - >-
    The package ``mesos`` 1.11.0-4 starts on Debian 12 even if it was built on a newer system.
  - >-
    Deployments work where sudo asks for a password or sets umask 077, where an unrelated apt source is dead, and where a data directory is a symbolic link.
  - >-
    aurora_scheduler - webhooks work on Java 16 and later. An upstream scheduler that hangs in its shutdown is restarted. ``bundle`` includes
    the scheduler's Java and nginx, and the firewall's nftables.
  - >-
    instances_local - machines work beside Docker, ufw or a VPN. The role finds Debian's mirror on other systems with apt, such as Ubuntu. ``make up``
    waits for apt's lock, and works with a broken apt source, a missing locale or umask 077. ``destroy`` keeps files that are next to
    ``instances_local_directory``.
  - >-
    brief - names each machine, task and item that failed, with the whole reason.
