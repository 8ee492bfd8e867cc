---
release_summary: >-
  An update waits until the new instances answer and the old ones have finished their requests. The clients work alike with both schedulers.
  Some defaults have changed. ``docs/porting.md`` names them, and the steps from 1.0.
security_fixes:
  - aurora_scheduler - the role adds a guard module to the upstream scheduler. The guard refuses a job that contains another job's tasks. It deletes nothing
    if ``prune_tasks`` matches no task. It drops a late cron run that would crash the scheduler. In a secured cluster, it closes the pages that stop
    the scheduler.
  - jobs - a job file could read any file of the operator. It now gets only the files below ``jobs_from``, the files that the same git repository
    tracks, and those in ``jobs_may_read``. With ``jobs_only``, a quota rises only if ``jobs_raise_quotas`` is set. The plans warn of a job with the
    role ``root``, and of a job role whose user may use sudo.
  - The settings for members of teams, backups, the plan file of ``jobs`` and the archive of ``collect`` stay out of git. Check whether you have committed
    ``client-settings`` or ``backups``, and change those passwords.
  - A controller with other secrets, or with none, is refused before the first change, also with ``--limit``, ``--tags`` or a single role.
    ``monitoring`` and ``devtools`` used to install that controller's secrets.
  - On CloudStack, a template's name means only the project's, the account's and the provider's templates for amd64. Before, a newer template that another
    account had published under that name was used. ``provision`` warns of machines that were created from such a template.
minor_changes:
  - cluster_balancer - an instance gets requests only while its job's health check passes. Its task is RUNNING only when the route's port answers.
    A stopped task waits for open requests. The clients warn if an update's watch is too short for the health check.
  - cluster_balancer - a route takes the keys ``timeout``, ``sticky``, ``keepalive``, ``retry`` and ``protocol`` (``grpc`` or ``tcp``). A TCP route gives a
    job a fixed port on the balancers.
  - examples/shop - a Flask application with Redis, which ``docs/jobs.md`` takes from its directory to an address.
  - "``aurora job revert KEY`` shows the difference to the former good version, and rolls to it. It needs no job file."
  - A failed update or restart prints the instance, the reason and the end of its standard error, also in the module ``aurora_job``.
  - Members of teams can use ``aurora job create`` and ``aurora cron schedule`` with an upstream scheduler that has loaded the guard.
    ``audit`` says whether the guard is loaded.
  - The embedded scheduler has cron jobs and quotas, and keeps the last ten updates of a job. Its page of a job begins with the job's health and last failure.
    ``import_jobs`` and ``replace_scheduler`` move cron jobs and quotas in both directions.
  - A Mesos master or an Aurora scheduler that stops or crashes leaves the leader election immediately. Nobody waits for its ZooKeeper session to expire.
    A rolling restart stops the leader only after the followers have joined the replicated log.
  - The clients start faster. Logs and the observer's pages stay fast on an agent with thousands of ended tasks.
  - On CloudStack, ``provision`` opens the public ports in isolated networks and VPC tiers too. With ``static_nat``, it also opens the ports for teams.
  - plan, status - show when ``site`` would change or start the firewall. ``status`` also shows a nightly backup that has failed or is overdue.
  - A key in ``<role>_options`` stays valid when a later release adds a variable for it, unless the inventory sets both.
  - A fresh clone works without ``make``, and Python 3.14 is supported. ``make test`` needs no root; ``make test-all`` runs all that it ran before.
bugfixes:
  - With ``tls``, Mesos no longer loses messages between its daemons. Before, a busy cluster could stay without a leading master for minutes.
    The package ``mesos`` 1.11.0-5 sends no session tickets, and another Mesos uses TLS 1.2.
  - "``aurora job restart`` and ``aurora_job`` watch each batch, stop at the first failure, and fail. Before, a restart could end all instances and succeed."
  - An empty selection no longer means everything. Before, ``aurora-admin prune_tasks`` without a match made the upstream scheduler delete all tasks.
  - Commands no longer report success without their result. That happened with ``--wait-until`` and a failed job, with a cron run that was dropped,
    with a closed pipe, and with ``update start`` during another update or after a failed one. ``cron schedule`` refuses a date that does not exist.
  - The clients accept what Apache's clients accept, such as killing a job without tasks, or ``job diff`` of a cron job.
  - cluster_balancer - without ``keepalive``, no POST is lost on an idle connection. A slow request is not repeated. A route's ``health`` is not fooled
    by a redirect to HTTPS or by busy workers. A name's own certificate wins over a wildcard.
  - The balancer's watcher and the executor connect to ZooKeeper again after a failure of DNS. A watcher that cannot read ZooKeeper fires an alert.
  - executor - the grace period of a health check lasts its whole time, an error status is unhealthy, and a failed check explains itself.
    Writing to ``/dev/stdout`` or ``/dev/stderr`` no longer erases a process's log.
  - "``jobs`` no longer fails when it would create or change a quota. ``import_jobs`` and ``replace_scheduler`` no longer leave out an instance that an
    update was replacing."
  - Playbooks work with Ansible's default ``inject_facts_as_vars``, with a fact cache, and with several playbooks in one command.
    With ``ansible_become`` in the inventory, the firewall still refuses rules that would lock out the controller.
  - Variables of your other roles, such as ``backup_keep_days``, ``machines`` or ``restart``, no longer stop a playbook or change what it does.
  - A package that a component newly needs is installed before the component restarts. A failed installation no longer makes ``reset`` remove a package
    that you installed later. A repository in ``<role>_package_source`` that does not answer fails the run.
  - A certificate that is not valid now no longer replaces a deployed one. After a machine's address has changed, ``restart`` issues a certificate for it.
  - Preflight also checks values that refer to a role's default, and variables of ``import_playbook``. Before, such a ``dataDir`` in ``zookeeper_options``
    started ZooKeeper without its data. A role in a loop keeps your ``item``, and your file wins over a role's file of the same name.
    A single role refuses invalid values and a changed data directory, and fails if another program answers on its port.
    The plan refuses a file or unit option that replaces the role's settings, and a directory that a daemon would take from others.
    A backslash or a letter outside ASCII in ``zookeeper_options`` reaches ZooKeeper unchanged.
  - On a busy controller, preflight names the reason of a failed SSH login, and no longer only "Broken pipe".
  - Both cloud roles refuse a variable that would have no effect. On CloudStack, an offering's name is looked up in the machine's zone.
  - A task's metrics above 10 MB, and a scheduler's backup above 1024 MB, are refused before they fill the memory.
