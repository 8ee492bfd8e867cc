---
ancestor: null
releases:
  0.1.0:
    changes:
      release_summary: First release. It deploys Apache ZooKeeper, Apache Mesos and
        Apache Aurora on a few machines, and starts a job. By default, the machines
        are containers on this computer (systemd-nspawn).
    release_date: '2026-11-24'
  0.2.0:
    changes:
      breaking_changes:
        - In the sample inventories, ``zookeeper1`` and ``devtools1`` replace the
          machines ``zookeeper`` and ``devtools``. Keep your inventory if you have
          machines of 0.1.0.
        - ZooKeeper, the scheduler and the observer listen only at the machine's address
          in the cluster.
        - hosts_file - no longer returns ``added`` and ``removed``. Release 0.3.0
          returns them again.
        - listening_ports_info - ``machine_info`` replaces this module. Release 0.3.0
          has the module again.
      bugfixes:
        - Another order of machines in the inventory no longer restarts every daemon.
        - Embedded scheduler - ``-allowed_job_environments`` must match the whole
          environment. ``prod`` also allowed ``production``.
        - New ZooKeeper servers, masters and schedulers join after the members that
          have data. Growing from one member to three could erase the state.
        - hosts_file - keeps lines that other programs write at the same time.
        - instances_cloudstack - no longer takes an invalid answer for an empty list,
          which could create machines twice.
        - instances_local - machines come back after a reboot.
        - mesos_slave - tasks have 15 seconds to reconnect to a restarted agent. A
          busy agent used to kill them after 2 seconds.
      major_changes:
        - A component with an empty group is not installed. Agents can join masters
          outside the inventory.
        - Exoscale is a new provider of machines.
        - '``aurora_cluster_security`` turns on passwords and TLS. The new playbook
          ``secure`` secures a running cluster, and ``rotate`` changes its passwords.'
        - backup, restore - these new playbooks save and restore the state of ZooKeeper,
          the masters and the schedulers. ``backup_schedule`` creates a timer for
          backups.
        - build, bundle - these new playbooks build Aurora or Mesos from your checkout,
          and download all files for an installation without a network.
        - drain, undrain, reconfigure, remove - these new playbooks move tasks off
          agents, change agents and remove them.
        - resize - this new playbook adds, removes and replaces ZooKeeper servers,
          masters and schedulers.
        - site - refuses changes that could lose data, such as another data directory.
          Two runs cannot change a cluster at the same time.
        - site - shows a plan with a reason for each change, and changes only what
          differs. The new playbook ``plan`` only shows the plan.
        - upgrade, restart - these new playbooks upgrade or restart one member at
          a time.
      minor_changes:
        - Embedded scheduler - supports health checks, updates in batches, host maintenance,
          constraints and logins.
        - aurora_scheduler - with ``aurora_scheduler_tls_port``, nginx serves Aurora
          over TLS.
        - collect - this new playbook packs logs, settings and versions into one archive
          for support.
        - drill - this new playbook causes failures and measures the recovery.
        - firewall - this new role admits only the cluster's machines and ``firewall_admin_cidrs``.
          It is off by default. The new playbook ``audit`` lists what is open to everybody.
        - instances_cloudstack - supports isolated networks, VPC tiers, and machines
          on different hypervisors.
        - preflight - finds misspelt variables and invalid values. It reports the
          problems of all machines in one message.
        - reset - this new playbook uninstalls a cluster.
        - status - shows leaders, versions, agents, tasks and pending changes. It
          fails if something is missing.
      release_summary: This release operates clusters, where 0.1.0 only created them.
        ``site`` shows a plan first and refuses changes that could lose data. New
        playbooks secure, drain, resize, upgrade, back up and restore a cluster. Before
        you upgrade, read "From 0.1" in ``docs/porting.md``.
    modules:
      - description: Drain, reactivate or deregister Mesos agents (internal).
        name: agent_maintenance
        namespace: ''
      - description: Keep a job running on an Aurora cluster.
        name: aurora_job
        namespace: ''
      - description: Prevent two runs from changing a cluster at the same time.
        name: cluster_lock
        namespace: ''
      - description: Pack the reports of a cluster's machines into one archive (internal).
        name: cluster_report
        namespace: ''
      - description: Send an HTTP request to a daemon of the cluster, secured or not
          (internal).
        name: cluster_request
        namespace: ''
      - description: Read the state of the cluster, and wait until it is healthy (internal).
        name: cluster_state
        namespace: ''
      - description: Gather facts about a deployed component of the cluster (internal).
        name: component_facts
        namespace: ''
      - description: Write all settings and units of a component (internal).
        name: component_files
        namespace: ''
      - description: Wait until daemons of the cluster are healthy (internal).
        name: component_health
        namespace: ''
      - description: Complete a directory of .deb files with all dependencies (internal).
        name: deb_bundle
        namespace: ''
      - description: Install packages, also from a directory on the controller, without
          starting their daemons (internal).
        name: deb_packages
        namespace: ''
      - description: The machines of a cluster at Exoscale.
        name: exoscale_instances
        namespace: ''
      - description: Check whether a machine meets the requirements.
        name: machine_info
        namespace: ''
      - description: Pack a machine's journals, settings and versions into an archive.
        name: machine_report
        namespace: ''
      - description: Report daemons that allow unauthenticated access (internal).
        name: security_report
        namespace: ''
      - description: Protect world-writable znodes (internal).
        name: zookeeper_acl
        namespace: ''
      - description: List znodes (internal).
        name: zookeeper_nodes
        namespace: ''
    plugins:
      filter:
        - description: The archives that were built.
          name: builds
          namespace: null
        - description: Members of all components as input for the module cluster_state.
          name: cluster_members
          namespace: null
        - description: Members of a component as input for the module component_health.
          name: members
          namespace: null
        - description: Where the Mesos masters elect their leader.
          name: mesos_zk
          namespace: null
      inventory:
        - description: The machines of an organisation at Exoscale.
          name: exoscale
          namespace: null
      lookup:
        - description: The passwords of a cluster and the certificate of one of its
            machines.
          name: secrets
          namespace: null
    release_date: '2026-12-21'
  0.3.0:
    changes:
      bugfixes:
        - Certificates, checksum lists, job files and cloud settings may have a byte-order
          mark.
        - Cloud providers - no longer destroy a machine in the state ``error``, because
          it may hold data. ``provision`` and ``destroy`` refuse ``--limit``.
        - Drains continue when the leading scheduler or master fails.
        - Settings that were edited on a machine are read as the daemon reads them.
          A run could start a daemon without its data.
        - aurora - a job that the scheduler refuses no longer counts as created.
        - backup_schedule - the timer keeps ``CLUSTER`` and ``ANSIBLE_VAULT_PASSWORD_FILE``.
          Run the playbook again to renew an existing timer.
        - hosts - a misspelt candidate for the address no longer empties every hosts
          file.
        - restore - waits until the tasks of all jobs run. It refuses a backup from
          the other kind of scheduler.
        - site - refuses to rename a running cluster or to change the kind of its
          scheduler. It no longer starts an empty cluster silently after the masters'
          state was lost.
      deprecated_features:
        - Some names of 0.1.0 are deprecated. "Former names" in ``docs/porting.md``
          lists their replacements.
        - The internal playbooks ``agents``, ``clients``, ``ensemble``, ``inventory``,
          ``look``, ``masters``, ``members``, ``programs``, ``save``, ``state``, ``unlimited``
          and ``whole`` are deprecated. They work until 2.0.0 at least.
      major_changes:
        - aurora_scheduler - runs your build of the upstream scheduler 0.22 or 0.25
          on Debian's Java. ``make up AURORA=FILE`` tries it on one computer.
        - import_jobs - this new playbook creates the jobs and quotas of an old cluster
          from a scheduler's backup.
        - mesos_slave - jobs can run in a container image, without Docker. ``mesos_slave_images``
          turns this on.
      minor_changes:
        - Clients - ``aurora`` has the new commands ``cron``, ``quota``, ``sla``,
          ``task`` and ``update rollback``. ``aurora-admin`` has all commands of the
          upstream client.
        - Clients - read job files with containers, cron schedules, hooks and ``print``
          statements. They refuse code that means something else in Python 3.
        - Embedded scheduler - accepts calls from upstream's clients at ``/api``.
        - Executor - limits the memory, disk and threads of tasks on Debian 12 and
          13. It announces services in ZooKeeper.
        - Observer - shows all runs of a process and their use of resources, and follows
          logs.
        - The filters, options and return values of 0.1.0 work again. So do ``listening_ports_info``
          and the entry point ``probe``.
        - 'hosts - ``hosts_manage: false`` turns off the hosts files, for clusters
          whose names are in DNS.'
        - mesos_slave - agents have the attribute ``host``. They accept new attributes
          and larger resources without a drain.
        - packages - this new playbook builds the collection's packages without root.
        - preflight - refuses more settings that a daemon would reject, ignore or
          misread.
      release_summary: The upstream scheduler runs with this collection, with an executor,
        an observer and clients in Python 3. A run without changes needs only one
        task on each machine. Before you upgrade, read "From 0.2" in ``docs/porting.md``.
      security_fixes:
        - Every user on a machine could read a password in the address of an apt repository
          or an archive. Change such a password.
        - If ``ca.crt`` also contained the authority's key, every machine got a readable
          copy. In that case, run ``site`` and replace the authority.
        - Only root and ZooKeeper can read a ``zoo.cfg`` that contains a password.
          Preflight refuses a private key in ``<role>_files`` that everybody could
          read.
        - aurora_scheduler - the TLS proxy blocks the pages that stop a scheduler
          without a login. A range in ``firewall_public_ports`` no longer opens a
          secured scheduler's port.
        - firewall - the rules survive a start, reload or stop of ``nftables.service``.
          All ports used to be open afterwards. Run ``site`` or ``firewall`` again.
    modules:
      - description: Import the jobs from a scheduler's backup into another cluster
          (internal).
        name: aurora_import
        namespace: ''
      - description: Trigger task reconciliation in Aurora and wait until all tasks
          are running (internal).
        name: aurora_reconciliation
        namespace: ''
    plugins:
      lookup:
        - description: Read a file on the controller, whatever its encoding.
          name: brought_file
          namespace: null
    release_date: '2026-12-22'
  0.4.0:
    changes:
      bugfixes:
        - Executor - runs images with zstd layers. Two tasks can fetch the same image
          at the same time.
        - Inventory plugins - list stopped machines if ``tags`` contains ``aurora_cluster``,
          because a stopped machine is still a member.
        - Job files - ``random.seed()`` and ``hash()`` give the same numbers as in
          the upstream client.
        - Job files - blanks in ``constraints`` are ignored. Values that would change
          silently, such as ``tag=3.10``, are refused.
        - Playbooks refuse a value after ``-e`` that Ansible would cut at a blank.
          ``drain -e "machines=a, b"`` drained one agent and reported success.
        - Playbooks work with a fact cache, with ``localhost`` in the inventory, and
          without ``ansible_python_interpreter``.
        - aurora_scheduler - the TLS proxy on Debian 13 no longer refuses large jobs
          after ten days.
        - mesos_slave - an agent starts if it was stopped during its clean-up, or
          if its machine is a copy of another agent.
        - plan - no longer reports ``same`` for a daemon that keeps crashing.
        - preflight - refuses a work directory with ``noexec``, and settings of ZooKeeper
          and systemd with misspelt names.
        - restore - starts tasks immediately on new machines. It fails if no task
          runs in the end.
        - site - a machine that is added with ``--limit`` or a tag appears in the
          hosts files of all machines.
        - upgrade - installs a package with another name one member at a time. All
          machines used to lose their programs together.
        - zookeeper - accepts any number of connections from one address. An agent
          with about 60 announced tasks could not return after a restart.
      deprecated_features:
        - The internal filters ``component_directories``, ``components``, ``given_for_this_run``,
          ``hosts_files_to_write``, ``hosts_lines``, ``lock_hosts``, ``machines_without_address``,
          ``renamed``, ``restored``, ``scheduler_addresses``, ``scheduler_kind`` and
          ``unseen`` are deprecated. They work until 2.0.0 at least.
      major_changes:
        - aurora_scheduler - ``aurora_scheduler_release`` installs a release of the
          upstream scheduler, such as ``0.25.0``.
        - jobs - this new playbook makes the cluster's jobs match a directory of job
          files. It shows a plan first.
        - monitoring - this new playbook installs Prometheus with alerts and graphs
          for all daemons and machines. ``monitoring_absent`` removes it.
        - replace_scheduler - this new playbook switches between the embedded and
          the upstream scheduler, and keeps the jobs.
        - update_machines - this new playbook installs Debian's updates and reboots
          the machines one after another. It also upgrades Debian 12 to 13.
      minor_changes:
        - 'Debian''s ``needrestart`` no longer restarts the cluster''s daemons. ``aurora_cluster_needrestart:
          true`` allows it.'
        - Embedded scheduler - new and updated jobs behave as on the upstream scheduler.
          For example, a shell health check runs in the directory above the sandbox.
        - 'Masters and agents can run clusterd, a successor of Apache Mesos. Set ``aurora_cluster_mesos_distribution:
          clusterd`` and run ``upgrade``.'
        - Messages, task names and reference pages use plain English. Scripts that
          search the output for a text may need an update.
        - '``tools/container.sh up`` starts a trial cluster in one Docker or Podman
          container.'
        - import_jobs - takes backups of all Aurora schedulers since 0.12, also packed
          with gzip.
        - mesos_slave - in a secured cluster, the links on Aurora's pages lead to
          the output of tasks. The observer asks for a login there.
        - site, verify - show the log of each daemon that does not start or answer.
        - status - begins with a verdict, and gives a remedy for each kind of problem.
      release_summary: This release adds monitoring, updates of the machines, and
        jobs from a directory of job files. One variable installs a release of the
        upstream scheduler. Before you upgrade, read "From 0.3" in ``docs/porting.md``.
    modules:
      - description: Trigger a backup on an Aurora scheduler (internal).
        name: aurora_backup
        namespace: ''
      - description: Make the jobs of a cluster match a directory of job files.
        name: aurora_jobs
        namespace: ''
      - description: List or install Debian's updates on a machine (internal).
        name: machine_updates
        namespace: ''
      - description: Cache a released Aurora scheduler package on the controller (internal).
        name: scheduler_release
        namespace: ''
      - description: Show lines of text as they are (internal).
        name: show
        namespace: ''
      - description: Delete the Aurora scheduler data under a znode (internal).
        name: zookeeper_absent
        namespace: ''
    plugins:
      callback:
        - description: Show a run in a few lines.
          name: brief
          namespace: null
    release_date: '2026-12-26'
  1.0.0:
    changes:
      bugfixes:
        - Deployments work where sudo asks for a password or sets umask 077, where
          an unrelated apt source is dead, and where a data directory is a symbolic
          link.
        - Job files - a division that comes out even gives a whole number, also in
          a file with an f-string. An SLA policy without ``duration_secs`` has its
          default again.
        - Playbooks read booleans and lists in the same way as preflight. They refuse
          misspelt options, and a ``--limit`` that would leave them nothing to do.
        - The package ``mesos`` 1.11.0-4 starts on Debian 12 even if it was built
          on a newer system.
        - aurora_scheduler - webhooks work on Java 16 and later. An upstream scheduler
          that hangs in its shutdown is restarted. ``bundle`` includes the scheduler's
          Java and nginx, and the firewall's nftables.
        - brief - names each machine, task and item that failed, with the whole reason.
        - cluster_monitoring - values from a vault reach Alertmanager decrypted. The
          run fails if a receiver is invalid or Alertmanager does not start. Preflight
          refuses a data directory that Prometheus cannot use.
        - instances_local - machines work beside Docker, ufw or a VPN. The role finds
          Debian's mirror on other systems with apt, such as Ubuntu. ``make up`` waits
          for apt's lock, and works with a broken apt source, a missing locale or
          umask 077. ``destroy`` keeps files that are next to ``instances_local_directory``.
        - jobs - reads each job file separately, and finds includes wherever ``aurora``
          finds them. A comma at the end of ``jobs_from`` no longer deploys the current
          directory.
        - jobs - removes jobs only if all other selected jobs are running or have
          finished. A broken link or an empty job file no longer removes a job.
        - reset, monitoring_absent - remove only what the collection installed. ``reset_data``
          keeps mounts and scheduler backups inside a data directory. With a fact
          cache, ``site`` no longer installs removed monitoring again.
        - site, monitoring - a first installation no longer overwrites a unit or file
          of your own. An existing node exporter is used as it is. A new data directory
          that contains other files is refused.
        - update_machines - an upgrade to Debian 13 fails if packages are kept back
          or the machine still reports Debian 12. It used to report success.
        - update_machines - plans each machine with its own options. A resumed run
          keeps an operator's drain. Reboots work with cloud-init and ``molly-guard``.
          The run names other services that the update has stopped, and respects ``systemd-inhibit``.
      major_changes:
        - Clients - ``aurora`` and ``aurora-admin`` install with ``pipx`` and need
          no access to ZooKeeper. The new playbook ``client_settings`` writes a user's
          settings. ``firewall_team_cidrs`` opens only the clients' ports.
        - Teams - ``aurora_cluster_job_roles`` gives a role its Unix user, directories
          and secrets on every agent. ``aurora_cluster_logins`` gives people their
          own logins at the scheduler and the observer.
        - cluster_balancer - this new, optional component gives jobs an address for
          HTTP, HTTPS and WebSockets, with Debian's HAProxy. Updates and drains take
          an instance out of its route before they stop it. ``status``, ``drill``
          and the monitoring cover the routes. ``balancer_absent`` removes it.
      minor_changes:
        - Clients - the new command ``aurora task logs`` prints and follows a task's
          output without SSH. Every command has help and Bash completion.
        - Drains wait for the SLA policies of jobs on the upstream scheduler. After
          ``mesos_slave_drain_timeout``, a drain continues with a warning. With ``mesos_slave_drain_strict_sla``,
          it stops instead.
        - Generated certificates are renewed in the last third of their life.
        - Installations wait up to ten minutes for apt's locks. They follow the machine's
          pins and holds, remove none of your packages, and do not run ``needrestart``.
        - '``aurora_cluster_untested_systems: true`` admits machines with Ubuntu 24.04.
          The collection has not been tested there.'
        - '``playbooks/README.md`` lists all playbooks for users. ``ansible-doc``
          lists only the filters for users. All other filters keep working.'
        - aurora_scheduler - releases 0.26 and 0.27 of the upstream scheduler run
          on Debian's Java. Preflight checks ``aurora_scheduler_options`` against
          the flags of the release.
        - cluster_monitoring - new alerts cover crashing services, failed scheduler
          backups, expiring certificates and exhausted inodes. ``-e cluster_monitoring_test_alert=true``
          sends a test alert.
        - jobs - the plan refuses jobs that exceed a quota or a limit. The message
          for a failed job shows the end of its standard error. ``jobs_environment``
          gives job files their environment variables.
        - packages - builds on the first machine of ``devtools`` if the controller
          cannot build. ``packages_build_machine`` names another machine.
        - status - names the first certificate to expire, waiting tasks and drained
          agents. A full or read-only data disk makes the cluster unhealthy.
      release_summary: Services get an address behind a load balancer, and teams deploy
        and debug their jobs from their own computers. The collection removes and
        overwrites only what it installed. Playbooks, variables and stored data of
        all earlier releases keep working. Before you upgrade, read "From 0.4" in
        ``docs/porting.md``.
      security_fixes:
        - Downloads no longer pass a login from ``~/.netrc`` to GitHub or to the target
          of a redirect. A password in an address no longer appears in messages.
        - With ``aurora_scheduler_tls_port``, the clients on ``devtools`` use TLS.
          They never follow a redirect to plain HTTP with a password.
        - instances_local - apt-cacher-ng listened on all addresses after a reboot.
          The role now disables Debian's unit when it installs the package. On a computer
          that already has the package, run ``systemctl disable --now apt-cacher-ng``.
        - jobs - plans and messages hide the values of ``jobs_bind`` that come from
          a vault or look like secrets. Only its owner can read ``jobs_plan_file``.
    fragments:
      - 1.0.0.yml
    modules:
      - description: Check a receiver of alerts (internal).
        name: alert_receiver
        namespace: ''
      - description: Wait until the systemd units of components run and listen (internal).
        name: component_units
        namespace: ''
      - description: Delete the data of a component (internal).
        name: data_absent
        namespace: ''
      - description: Find out whether a machine serves its metrics, and what is left
          to do (internal).
        name: node_exporter_info
        namespace: ''
      - description: List the healthy instances of each route, and prepare a drain
          (internal).
        name: route_info
        namespace: ''
      - description: Fail if the upstream scheduler would start on a Java on which
          it cannot reach ZooKeeper (internal).
        name: scheduler_java_check
        namespace: ''
      - description: List the jobs whose SLA policy can delay a drain (internal).
        name: sla_policy_info
        namespace: ''
      - description: Remove packages that this collection installed (internal).
        name: software_absent
        namespace: ''
    objects:
      role:
        - description: Install, configure, start and check the load balancer.
          name: cluster_balancer
          namespace: null
    release_date: '2026-12-28'
  1.1.0:
    changes:
      bugfixes:
        - A certificate that is not valid now no longer replaces a deployed one. After
          a machine's address has changed, ``restart`` issues a certificate for it.
        - A package that a component newly needs is installed before the component
          restarts. A failed installation no longer makes ``reset`` remove a package
          that you installed later. A repository in ``<role>_package_source`` that
          does not answer fails the run.
        - A task's metrics above 10 MB, and a scheduler's backup above 1024 MB, are
          refused before they fill the memory.
        - An empty selection no longer means everything. Before, ``aurora-admin prune_tasks``
          without a match made the upstream scheduler delete all tasks.
        - Both cloud roles refuse a variable that would have no effect. On CloudStack,
          an offering's name is looked up in the machine's zone.
        - Commands no longer report success without their result. That happened with
          ``--wait-until`` and a failed job, with a cron run that was dropped, with
          a closed pipe, and with ``update start`` during another update or after
          a failed one. ``cron schedule`` refuses a date that does not exist.
        - On a busy controller, preflight names the reason of a failed SSH login,
          and no longer only "Broken pipe".
        - Playbooks work with Ansible's default ``inject_facts_as_vars``, with a fact
          cache, and with several playbooks in one command. With ``ansible_become``
          in the inventory, the firewall still refuses rules that would lock out the
          controller.
        - Preflight also checks values that refer to a role's default, and variables
          of ``import_playbook``. Before, such a ``dataDir`` in ``zookeeper_options``
          started ZooKeeper without its data. A role in a loop keeps your ``item``,
          and your file wins over a role's file of the same name. A single role refuses
          invalid values and a changed data directory, and fails if another program
          answers on its port. The plan refuses a file or unit option that replaces
          the role's settings, and a directory that a daemon would take from others.
          A backslash or a letter outside ASCII in ``zookeeper_options`` reaches ZooKeeper
          unchanged.
        - The balancer's watcher and the executor connect to ZooKeeper again after
          a failure of DNS. A watcher that cannot read ZooKeeper fires an alert.
        - The clients accept what Apache's clients accept, such as killing a job without
          tasks, or ``job diff`` of a cron job.
        - Variables of your other roles, such as ``backup_keep_days``, ``machines``
          or ``restart``, no longer stop a playbook or change what it does.
        - With ``tls``, Mesos no longer loses messages between its daemons. Before,
          a busy cluster could stay without a leading master for minutes. The package
          ``mesos`` 1.11.0-5 sends no session tickets, and another Mesos uses TLS
          1.2.
        - '``aurora job restart`` and ``aurora_job`` watch each batch, stop at the
          first failure, and fail. Before, a restart could end all instances and succeed.'
        - '``jobs`` no longer fails when it would create or change a quota. ``import_jobs``
          and ``replace_scheduler`` no longer leave out an instance that an update
          was replacing.'
        - cluster_balancer - without ``keepalive``, no POST is lost on an idle connection.
          A slow request is not repeated. A route's ``health`` is not fooled by a
          redirect to HTTPS or by busy workers. A name's own certificate wins over
          a wildcard.
        - executor - the grace period of a health check lasts its whole time, an error
          status is unhealthy, and a failed check explains itself. Writing to ``/dev/stdout``
          or ``/dev/stderr`` no longer erases a process's log.
      minor_changes:
        - A Mesos master or an Aurora scheduler that stops or crashes leaves the leader
          election immediately. Nobody waits for its ZooKeeper session to expire.
          A rolling restart stops the leader only after the followers have joined
          the replicated log.
        - A failed update or restart prints the instance, the reason and the end of
          its standard error, also in the module ``aurora_job``.
        - A fresh clone works without ``make``, and Python 3.14 is supported. ``make
          test`` needs no root; ``make test-all`` runs all that it ran before.
        - A key in ``<role>_options`` stays valid when a later release adds a variable
          for it, unless the inventory sets both.
        - Members of teams can use ``aurora job create`` and ``aurora cron schedule``
          with an upstream scheduler that has loaded the guard. ``audit`` says whether
          the guard is loaded.
        - On CloudStack, ``provision`` opens the public ports in isolated networks
          and VPC tiers too. With ``static_nat``, it also opens the ports for teams.
        - The clients start faster. Logs and the observer's pages stay fast on an
          agent with thousands of ended tasks.
        - The embedded scheduler has cron jobs and quotas, and keeps the last ten
          updates of a job. Its page of a job begins with the job's health and last
          failure. ``import_jobs`` and ``replace_scheduler`` move cron jobs and quotas
          in both directions.
        - '``aurora job revert KEY`` shows the difference to the former good version,
          and rolls to it. It needs no job file.'
        - cluster_balancer - a route takes the keys ``timeout``, ``sticky``, ``keepalive``,
          ``retry`` and ``protocol`` (``grpc`` or ``tcp``). A TCP route gives a job
          a fixed port on the balancers.
        - cluster_balancer - an instance gets requests only while its job's health
          check passes. Its task is RUNNING only when the route's port answers. A
          stopped task waits for open requests. The clients warn if an update's watch
          is too short for the health check.
        - examples/shop - a Flask application with Redis, which ``docs/jobs.md`` takes
          from its directory to an address.
        - plan, status - show when ``site`` would change or start the firewall. ``status``
          also shows a nightly backup that has failed or is overdue.
      release_summary: An update waits until the new instances answer and the old
        ones have finished their requests. The clients work alike with both schedulers.
        Some defaults have changed. ``docs/porting.md`` names them, and the steps
        from 1.0.
      security_fixes:
        - A controller with other secrets, or with none, is refused before the first
          change, also with ``--limit``, ``--tags`` or a single role. ``monitoring``
          and ``devtools`` used to install that controller's secrets.
        - On CloudStack, a template's name means only the project's, the account's
          and the provider's templates for amd64. Before, a newer template that another
          account had published under that name was used. ``provision`` warns of machines
          that were created from such a template.
        - The settings for members of teams, backups, the plan file of ``jobs`` and
          the archive of ``collect`` stay out of git. Check whether you have committed
          ``client-settings`` or ``backups``, and change those passwords.
        - aurora_scheduler - the role adds a guard module to the upstream scheduler.
          The guard refuses a job that contains another job's tasks. It deletes nothing
          if ``prune_tasks`` matches no task. It drops a late cron run that would
          crash the scheduler. In a secured cluster, it closes the pages that stop
          the scheduler.
        - jobs - a job file could read any file of the operator. It now gets only
          the files below ``jobs_from``, the files that the same git repository tracks,
          and those in ``jobs_may_read``. With ``jobs_only``, a quota rises only if
          ``jobs_raise_quotas`` is set. The plans warn of a job with the role ``root``,
          and of a job role whose user may use sudo.
    fragments:
      - 1.1.0.yml
    modules:
      - description: Warn if the upstream scheduler's guard does not compile or is
          not loaded (internal).
        name: scheduler_guard
        namespace: ''
    release_date: '2026-12-29'
  1.2.0:
    changes:
      bugfixes:
        - A role on a host outside its group, or with names that do not resolve, shows
          the lines to add. It used to crash, or to start standalone servers.
        - A rolling change stops if a machine becomes unreachable. It used to continue
          with the next batch.
        - The embedded Mesos ends a master or an upstream scheduler whose replicated
          log cannot write. After a full disk, such a member went on, and lost all
          later writes at its next start. ``status`` warns of a log with this damage.
        - The sample inventories of both clouds list only the machines that ``provision``
          manages. The playbooks refuse a cluster whose machines have several owners,
          unless ``aurora_cluster_several_owners`` is true.
        - '``hosts_controller`` did nothing and reported success if ``hosts_manage_controller``
          was not set. Called on the command line, it now writes the names, or fails
          with the reason. An import still follows the variable.'
        - aurora - one silent ZooKeeper server no longer fails a third of the clients'
          commands.
        - aurora job revert - a second revert no longer spreads a withdrawn canary
          to all instances. Where the records do not show the past, the command refuses.
        - aurora-admin query - takes an empty role or job name for all again.
        - aurora_scheduler - ``reconciliation_schedule_spread`` of the upstream scheduler
          is one minute. If an agent returned while no scheduler led, its instances
          ran twice for half an hour.
        - aurora_scheduler - ``thermos_executor_flags`` is merged with the default
          flags by name.
        - aurora_scheduler - a scheduler that cannot open its log no longer counts
          as a healthy follower.
        - backup - it refuses a leader whose files are damaged. Such backups could
          not be restored, and pushed good ones out of ``backup_keep``.
        - backup - refuses to run while the ZooKeeper servers have different data.
        - clients - control characters in the message of a task no longer reach the
          terminal.
        - cloudstack_instances - names and forwarded ports are free at once after
          ``destroy``, ``purge`` and a failed start, also for an account that may
          not expunge.
        - cluster_balancer role - a changed address of a listener, such as new ``networks``
          of a TCP route, closed the balancer's other ports. If the balancer does
          not answer after a reload, the role now restores the previous configuration.
        - cluster_monitoring - a ZooKeeper server that drops packets no longer hides
          new tasks from Prometheus.
        - drain - also waits for an agent that has not connected again after its reboot,
          before it reports a lack of resources.
        - drain - fail if tasks still run on a reachable machine whose agent is not
          registered. The run reported success.
        - drain, secure - after a master has taken over, a drain waits up to two minutes
          for the other agents before it reports a lack of resources. Before, ``secure``
          could stop halfway.
        - executor - a health check that fails after a redirect to HTTPS is repeated
          with the balancer's ``X-Forwarded-Proto``.
        - executor - a health check with a wrong status no longer waits for a slow
          body, and a shell check that times out leaves no processes.
        - executor - a job gets its whole ``finalization_wait`` again, and the last
          output of a Node.js program arrives.
        - executor - a route to a port that the job lacks no longer ends a task that
          serves another route.
        - executor - a running task announces itself again within seconds when ZooKeeper
          is restored to older data.
        - executor - a service's only running process fails its task if its first
          three runs all crash early, as with SIGSEGV. So an update rolls back.
        - executor - in ``server | tee``, a stop no longer ends ``tee`` before the
          server has shut down.
        - executor - one silent ZooKeeper server no longer fails tasks that start.
        - executor - output no longer ends a task. The executor drops the oldest logs
          before they exceed ``disk``, and ``aurora task logs`` says so.
        - exoscale inventory - private addresses are read with ``get-private-network``,
          because the list of networks may lack them.
        - firewall - ``plan``, ``status`` and ``audit`` report a change of the loaded
          table, and ``site`` restores the table.
        - firewall - if ``firewall_enabled`` differs between machines, the playbook
          no longer applies one machine's value to all.
        - firewall - the playbook no longer fails on a machine that has neither ``firewall_enabled``
          nor nftables.
        - hosts role - a run that was resumed with ``--start-at-task`` removed the
          machines' names from the hosts files.
        - instances_local - on a busy computer, each machine gets the share of one
          process. All machines together got that share.
        - mesos_master role - with one of three masters down, a restart or crash of
          the leader left no working master until the third master returned. Only
          1.1.0 has this fault.
        - playbooks - the controller no longer reads the variables of all machines
          for each machine. That made the firewall and ``--limit`` slow in large clusters.
        - preflight - refuses a ``cron_timezone`` that the scheduler does not know
          and would take for GMT.
        - restore - an ensemble outside ``restore_components`` keeps its state if
          a majority of its members has the state.
        - restore - it finds running tasks without a leading master, names the running
          jobs that the backup lacks, and ends tasks that Aurora no longer knows.
        - restore - it restores the registry if most masters have started again without
          their state.
        - site - renew expired certificates, and keep the tasks. The run took a ZooKeeper
          server out of its ensemble, and failed.
        - site - set ZooKeeper's ACLs in every run. After an interrupted first run,
          no service could announce itself.
        - site - with ``--limit``, TCP routes and firewalls now admit a new machine,
          also the second of two that are added one after another.
        - site - with ``--limit``, a new machine's name is no longer written on a
          machine whose ``hosts_manage`` is false.
        - site - with ``--limit``, each hosts file follows its own machine's variables,
          and a warning names the machines that could not be updated.
        - site - with ``--limit``, the other machines' firewalls now let in every
          new machine, also if ``hosts_manage`` is false, or if most machines are
          new.
        - status - a backup that the user cannot read is no longer reported as overdue.
        - status - an elected Mesos master without its registry is no longer healthy,
          and ``NoMesosLeader`` fires.
        - status, verify - a cluster is unhealthy if its ZooKeeper servers have different
          numbers of znodes after the same transaction.
        - undrain - reopens an agent that has not returned to a new master yet. Before,
          the run succeeded, and the agent stayed drained.
        - verify - the final check now names a machine that is down. Before, such
          a run failed without a message.
        - zookeeper - ``site`` restarts a server whose log has been unreadable since
          a full disk. Such a server lost its later writes at its next start.
        - zookeeper - a run refuses to start most servers with an empty ``zookeeper_data_log_dir``.
          They lost all changes since their last snapshot.
        - zookeeper - a server starts after a full disk or a power cut has left an
          empty transaction log.
        - zookeeper - a server that has lost its data no longer votes, so two such
          servers cannot overwrite the third.
        - zookeeper - a server that is far behind gets a snapshot (``snapshotSizeFactor=-1``).
          It could get the leader's log with a gap, and serve without that data.
        - zookeeper - the playbook refuses new client ports that would cut the masters
          and schedulers off.
        - zookeeper - the playbooks do not start a server whose logs have a gap. Such
          a server served without that data.
      minor_changes:
        - A role in your own playbook makes the plan of ``site`` and refuses the same
          changes. It restarts members one at a time, and agents in batches.
        - A run says when it creates secrets, and ``site`` ends with the user name
          and the place of its password.
        - 'Each file in the secrets directory may be encrypted with Ansible Vault.
          With ``aurora_cluster_secrets_encrypted: true``, new secrets are encrypted,
          and the directory can be in git.'
        - The package ``mesos`` names the licences of the libraries that it bundles.
        - '``make demo`` runs Hello World or your job file on real daemons, without
          root or machines.'
        - aurora task logs - reads instances side by side, with one connection for
          each.
        - aurora update - ``--wait`` names the instances whose failure ``max_total_failures``
          has allowed.
        - aurora update - an update whose task is PENDING names the command that undoes
          it. ``--pending-timeout``, ``jobs_pending_timeout`` and the modules' ``pending_timeout``
          roll it back after a deadline.
        - aurora_cluster_job_roles - a directory can name its agent, as ``AGENT:PATH``.
          A drain names pinned jobs, and tasks that leave files behind.
        - aurora_job - the option ``directories`` names the controller's directories
          for ``Unpack``, and ``wait_until`` waits for the end of a migration.
        - backup, drain, restart, site - a run that an outage stops names the machine
          and the cause.
        - cloudstack inventory - the option ``owner`` selects the machines of one
          project, or of the key's own account.
        - cloudstack_instances - ``destroy`` removes the instance group, and names
          the disks and public addresses that stay.
        - cluster_balancer - the key ``standby`` of a route lets instances keep their
          port closed.
        - cluster_lock - return ``acquired``.
        - cluster_monitoring - add the alerts ``MasterHasNoRegistry``, ``CertificateHasExpired``
          and ``DiskIsReadOnly``.
        - embedded scheduler - the front page is faster with many quotas.
        - examples/shop - the password of Redis comes from the new lookup ``aurora.cluster.password``,
          so it can be in git with the encrypted secrets.
        - examples/shop - the shop is a directory with a stylesheet and a migration,
          and its orders outlast a restart of Redis.
        - executor - ``Unpack(URL, sha256=..., login=...)`` in a job file downloads
          and unpacks an archive, and each agent keeps a copy.
        - executor - a task's status names the processes that had to be killed, and
          the files that exceeded its ``disk``.
        - executor - with ``Logger(mode="plain")``, a job or a single process writes
          to plain files.
        - job files - ``Unpack("app")`` ships a small directory inside the job, without
          hidden files, secrets and files that git ignores.
        - job files - with ``after=["migrate"]``, the playbook ``jobs`` updates a
          service only when its migration has finished.
        - restart - ``restart_reinit`` lets a damaged ZooKeeper server, master or
          scheduler join again.
        - restore - ``restore_from`` may name the survivor of a lost majority. ``restore_gone``
          names machines that will not come back.
        - site - a new route goes to all agents at once, in one call to each.
        - site - restart a daemon that hangs. A member that is silent or still votes
          restarts alone, before the healthy members.
        - site - the role ``firewall`` runs only on machines whose firewall differs.
          ``aurora.cluster.firewall`` still runs it on every machine.
        - status - name one cause for each machine, from that machine's own answer,
          with the daemon's last error and the command that mends it.
      release_summary: 'Upgrade from 1.1.0, because it has these faults:


        - With one of three Mesos masters down, a restart or crash of the leader left
        no working master.

        - Two ZooKeeper servers that had lost their data could overwrite the third.

        - A ZooKeeper server that had fallen behind, or had lost a log, could serve
        without some data. ``status`` reported it as healthy.

        - After a full disk, a ZooKeeper server, a master or an upstream scheduler
        could lose all later writes at its next start.

        - A changed address of a balancer''s listener closed the balancer''s other
        ports.

        - With expired certificates, ``site`` took a ZooKeeper server out of its ensemble,
        and failed.

        - One silent ZooKeeper server made starting tasks and the clients'' commands
        fail.

        - A task''s output could end the task, and a stopping job did not get its
        whole ``finalization_wait``.

        - A second ``aurora job revert`` could spread a withdrawn canary to all instances.

        - ``status`` reported a master without its registry as healthy, and ``drain``
        could report success while tasks still ran.

        - A run that was resumed with ``--start-at-task`` could remove the machines''
        names from the hosts files.

        - If ``firewall_enabled`` was set for only some machines, the playbook ``firewall``
        could remove their firewall.

        - A sample inventory for a cloud could list the machines of another cluster
        with the same name.


        ``status`` now names the cause of an outage and its remedy. Jobs can ship
        their code, and the secrets can be in git.

        ``docs/porting.md`` has the steps from 1.1. A few jobs and playbooks need
        a change first.

        '
      security_fixes:
        - The embedded Mesos obeys ``LIBPROCESS_SSL_ENABLE_TLS_V1_2=false``.
        - With ``tls``, Mesos offers ciphers with forward secrecy for TLS 1.2. Modern
          clients could not connect to clusterd. Masters, agents and schedulers restart.
        - 'roles - a daemon could become the owner of a directory of the system, such
          as with ``zookeeper_config_directory: /etc``, if the daemon''s package had
          files there. This is now refused.'
    fragments:
      - cloudstack-as-it-answers.yml
      - demo.yml
      - drain-after-election.yml
      - executor.yml
      - hosts-results.yml
      - jobs-code-and-data.yml
      - many-agents.yml
      - mesos-tls.yml
      - outage-status.yml
      - outages-of-1.1.yml
      - recovery.yml
      - release-summary.yml
      - roles-alone.yml
      - secrets-in-git.yml
      - system-directories.yml
      - zookeeper-missing-logs.yml
    modules:
      - description: (internal) List the tasks that run on a Mesos agent.
        name: agent_tasks_info
        namespace: ''
      - description: (internal) Find the directories of job roles that have files.
        name: job_directories_info
        namespace: ''
      - description: (internal) Read a machine's own view of an outage.
        name: outage_info
        namespace: ''
      - description: (internal) Warn of jobs that a drain stops, or moves away from
          their files.
        name: pinned_jobs_info
        namespace: ''
      - description: (internal) Plan the changes of a role in a user's play.
        name: role_plan
        namespace: ''
    plugins:
      lookup:
        - description: A generated password for a job, kept with the secrets of the
            cluster.
          name: password
          namespace: null
    release_date: '2026-12-31'
  1.3.0:
    changes:
      bugfixes:
        - A drain of several agents no longer stops all healthy instances of a route
          together. The agents of such a batch are drained in turn, and the plan says
          so. This applies to ``update_machines``, ``reconfigure``, ``secure``, ``drain``,
          ``remove`` and the role ``mesos_slave``.
        - A drain shows the message of an internal error of the scheduler, in place
          of "no reason given".
        - A file in the user's ``tasks`` directory, such as ``main.yml`` or ``drain.yml``,
          no longer runs in place of a role's own file.
        - A new encrypted secret gets the password and the vault id of the other files,
          also if these are only passwords of jobs.
        - A password that ``aurora.cluster.password`` generated for a missing file
          replaces a deployed secret or login only if ``aurora_cluster_replace_passwords``
          names it.
        - A role refuses the keyword ``check_mode`` if it differs from ``--check``.
          With ``check_mode`` set to true, a role created its user.
        - Clients - ``aurora-admin query -l`` prints the control characters of the
          format unchanged again.
        - Clients - if a failed migration stops an update, the message names ``aurora
          job revert``.
        - Executor - a download of ``Unpack`` no longer uses up the grace period of
          the health check.
        - Executor - a line of output takes about as much processor time as in 1.1.0
          again.
        - Executor - a writer that shuts down no longer blocks on a full pipe, as
          in ``producer | while read``.
        - Executor - at a stop, the readers of a pipeline get SIGTERM before their
          input ends. Before, a stopped ``dump | gzip | upload`` could replace a good
          backup with half of one. This includes a reader with a Unix socket as its
          standard input, such as a child of Node.js.
        - Executor - if the agent enforces the disk quota, logs leave room for the
          task's directories, which Mesos counts too.
        - Executor - logs without a ``RotatePolicy`` stay untouched while the task
          fits its ``disk``, unless Mesos enforces the quota. The first trim keeps
          about the newest half. Before, a task that read its own log could miss most
          of it.
        - Package ``mesos`` - a master or an upstream scheduler also exits if its
          replicated log cannot delete old entries, for example on a full disk. Before,
          the member went on, and lost all later entries at its next start.
        - Package ``mesos`` - a master with ``quiet`` or ``logging_level=ERROR`` also
          exits if its replicated log cannot write. Such a master now logs warnings.
        - Playbook ``status`` - it says if tasks still run on an agent whose drain
          has not finished.
        - Playbooks and roles no longer restart a member that has the last copy of
          its data in memory.
        - The playbook ``update_machines`` refuses to reboot an agent whose tasks
          still run because an operator's drain has not finished.
        - ZooKeeper's entry point ``configure`` inspects the other servers before
          it lets an empty server vote. Two empty servers could erase the data of
          the third.
        - cloudstack_instances - ``state=absent`` also destroys a machine that a killed
          run left without tags, if the machine never ran.
        - cloudstack_instances - a failed start no longer uses up a disk of the account's
          limit. The machine stays stopped, and the next run starts it. If the machine
          never ran, it gets the configured offering first.
        - cloudstack_instances - with ``port_forward``, a new cluster uses the source
          NAT address of the destroyed one, and acquires no second address.
        - cloudstack_instances, cloudstack inventory - a domain administrator can
          name a project without being a member.
        - cluster_monitoring - ``DaemonDoesNotAnswer`` keeps firing for a daemon in
          a crash loop. The alert ends after 1 to 2 minutes without a failure.
        - firewall - a run that outlasts ``firewall_undo_after`` names this variable
          and the remedy. It failed with only a message of systemd.
        - firewall - in a slow run, a machine could load new rules after its rollback
          had passed. Rules that locked the controller out then stayed.
        - hosts_absent - it keeps the firewall if ``hosts_block`` names another block
          than the cluster's.
        - instances_cloudstack, instances_exoscale - the old host key of an address
          is also removed if the new machine fails to start.
        - mesos_slave - a hand edit of resources, attributes, hostname or port is
          undone if the agent cannot start with it. The plan refused this repair.
        - plan - the owner of a daemon's data is also checked while a crashing unit
          is briefly active.
        - plan, status - the plan shows a hosts file without the cluster's block,
          also if cloud-init writes the file.
        - restore - prefer a survivor whose log has no holes.
        - site - restart members that hang before anything waits for their quorum,
          and start the other ZooKeeper servers beside one with a gap.
        - site - with ``--limit``, do not start a ZooKeeper server that may have another
          history than the servers outside the run.
        - status - a refusal of ``site`` is printed in its own words, and no longer
          replaces the advice for other faults.
        - status - a wrong clock, a limit that is too low and a busy member no longer
          count as lost state. The printed ``restore`` could overwrite a healthy quorum.
        - status - the result is also shown if no machine can run a module, as with
          full disks.
        - status, verify, site - a cluster is no longer called healthy if the master
          has removed Aurora's framework, if an agent lacks the executor, or if an
          agent's work directory is mounted ``noexec``.
        - zookeeper role - do not start a server whose logs have a gap. The same holds
          for the entry points, ``restore`` and ``update_machines``.
      minor_changes:
        - A role checks its machine as preflight does. Where its daemon already serves,
          a problem is only a warning.
        - A role's first task names its component. Without changes, a role shows its
          plan and verifies the members, with few skipped tasks.
        - Job files - ``Unpack(URL, file="NAME")`` delivers a jar, a pex or a binary
          as one executable file.
        - Job files - ``Unpack`` names the hidden files that it leaves out, and ``hidden=[...]``
          packs them. ``aurora_job`` has the option ``hidden`` too.
        - Job files - without a repository, ``Unpack`` warns of packed files that
          a ``.gitignore`` above the directory names.
        - Makefile - ``make test`` runs only the quick tests. ``make plays`` runs
          the slower tests that need no root, and ``make test-all`` still runs all
          of them.
        - Playbook ``jobs`` - the plan says that a one-off job will run because the
          scheduler has no record that it has finished.
        - The sample inventories of both clouds keep cloud-init from erasing the names
          in ``/etc/hosts``.
        - audit - it lists the scheduler's unencrypted port as a remark. The production
          inventory sets ``aurora_scheduler_tls_port``.
        - backup - ``backup_pause_timeout`` sets how long a leader may pause for the
          copy. The default is still 5 seconds.
        - cloudstack inventory - warns if ``owner`` is not set while ``aurora_cluster_provider``
          is ``cloudstack``.
        - cloudstack_instances - the error about a name that a destroyed machine blocks
          shows the command that frees the name.
        - cloudstack_instances, exoscale_instances - ``new`` returns the new machines,
          also those that failed to start.
        - cluster_monitoring - the alert ``AuroraFrameworkInactive`` asks the leading
          master about Aurora's framework.
        - documentation - ``docs/tested.md`` says what has run for real, against a
          stand-in, or never.
        - documentation - the roles' tables show each computed default, or the variables
          that it is made of.
        - machine_info - the option ``units`` returns the states of systemd units.
          So ``status``, ``backup``, ``collect`` and ``drill`` need one task less.
        - site, plan, status - the comparison of the firewalls takes less of the controller's
          time.
        - site, roles - a daemon that listens on loopback because of a rewritten hosts
          file is restarted after the file is repaired.
        - site, roles - a missing program of a package that the collection installed
          is put back, in the installed version.
        - status - preflight's checks and the plan give the cause of a failing daemon.
          An unknown cause is called unknown, with the daemon's last lines and restarts.
        - status - print ``restore`` without the confirmation. That run shows which
          state would replace which, and the holes of the source.
        - status - the first lines warn of a route without a healthy instance, and
          of an agent on which launches keep failing.
        - status - with ``status_check_backup=true``, the playbook fails if the nightly
          backup has failed, is overdue or is stopped.
      release_summary: 'Upgrade from 1.2.0, because it has these faults:


        - A stopped pipeline such as ``dump | gzip | upload`` could replace a good
        backup with half of one.

        - A task''s logs were trimmed although the task fit its ``disk``. A task that
        read its own log could miss most of it.

        - After a wrong clock, ``status`` could print a confirmed ``restore`` that
        overwrote a healthy quorum with old data.

        - A changed setting could restart a ZooKeeper server that had the last copy
        of its data in memory.

        - The role ``zookeeper`` could start a server with a gap in its logs. Its
        entry point ``configure`` could let two empty servers erase the data of the
        third.

        - A master or an upstream scheduler that could not delete old entries of its
        log lost all later entries at its next start.

        - A drain of several agents, as in ``update_machines``, could stop all instances
        of a service together.

        - A controller with an older copy of the secrets could replace a job''s password,
        and ``rotate`` could bring back retired passwords.

        - ``--diff`` could show a secret that the run removed.

        - ``status`` could report a cluster as healthy although no task could start.

        - On CloudStack, each failed start of a new machine used up a disk of the
        account''s limit.


        ``docs/porting.md`` has the steps from 1.2. Running tasks keep their old executor,
        so the first two faults stay until their jobs restart.

        '
      security_fixes:
        - With ``--diff``, a run no longer shows the last secret of a file when it
          removes that secret.
        - rotate - it refuses a set of passwords that an earlier rotation has retired.
    fragments:
      - clouds.yml
      - crash-loop-alert.yml
      - drain-in-turn.yml
      - executor-keeps-data.yml
      - failed-deletion.yml
      - firewall-comparison.yml
      - firewall-rollback.yml
      - healthy.yml
      - plain-roles.yml
      - quick-tests-and-pages.yml
      - quota-and-quiet.yml
      - repairs.yml
      - safety-rules.yml
      - secrets.yml
      - status-check-backup.yml
      - summary.yml
      - unit-states.yml
      - unpack.yml
    release_date: '2027-01-02'
  1.4.0:
    changes:
      bugfixes:
        - A daemon no longer starts beneath a data disk that is not mounted. An agent
          registered again on the root disk, and later came back without its tasks.
          A run records the mounts of the data directories, and restarts no daemon
          for that. A daemon waits for these mounts, ``status`` names an absent mount,
          and playbooks and roles refuse to change the member. See ``docs/data-disks.md``.
        - A power cut soon after a run no longer empties or loses backups, unpacked
          archives, the files that packages' scripts write, the links that start the
          daemons at boot, the backup timer, root's ``~/.netrc``, or the jobs that
          ``replace_scheduler`` has saved.
        - A run repairs an archive, a downloaded scheduler, an apt source and the
          classes of the scheduler's guard that an earlier power cut has emptied.
          ``backup`` and ``status`` name an emptied backup, and no longer count, offer
          or prune it.
        - Control characters in a daemon's log no longer reach the terminal.
        - aurora_scheduler role - the proxy on ``aurora_scheduler_tls_port`` passes
          requests to the scheduler's address. It answered with status 502 if the
          machine's name had led elsewhere when nginx started.
        - brief callback - do not break a line with a command. Pasted from a terminal,
          such a command ran without its last options.
        - clusterd - use the makers' address ``/Debian`` on Debian. The next installation
          of clusterd removes the source with the former address.
        - devtools role - Ansible no longer warns that ``remote_tmp`` did not exist.
        - embedded scheduler - its backups, and the state that ``recovery-tool`` saves
          before a restore, survive a power cut.
        - "executor - a job that succeeds gets its output through filters such as\
          \ ``exec > >(sed \u2026)``, also with a background program, and in a step\
          \ before the last."
        - executor - a stop can no longer hang on a busy agent with Debian 12.
        - executor - a stopped ``consumer | loader`` no longer loses acknowledged
          messages. The writer of a pipeline gets SIGTERM first, and the reader follows
          when it has read everything. The executor no longer empties a pipe. The
          task's status names each reader that may have lost data.
        - executor - an instance announces itself again when somebody deletes its
          znode. Its route stayed at 503 before.
        - executor - an unpacked image survives a power cut. An image that an earlier
          cut has emptied is unpacked again, and no longer stops the cleaning.
        - firewall - a power cut soon after a run no longer leaves the machine without
          rules.
        - mesos_master role - the check before a master's turn waits up to ``mesos_master_health_timeout``
          for a new leader that has not read its registry. For such a leader, the
          last check of a run on the masters waits as long as that of ``site``. On
          busy machines, ``resize`` stopped with an error after 30 s, although Mesos
          recovers by itself after a minute.
        - packages - an empty download or wheel from a power cut is replaced.
        - plan playbook - the row of a load balancer names each unit that restarts.
          The row said only ``reload``, also for the watcher and for an HAProxy that
          hangs.
        - restart - ``restart_reinit`` no longer fails if the member's data directory
          is missing.
        - secrets - a missing generated password of a team refuses only a run that
          would write it, and ``plan``. ``drain``, ``undrain``, ``restart`` and ``update_machines``
          work again without the file.
        - secure - the plan says that all schedulers stop together, and that all masters
          restart together if the cluster leaves the level ``none``.
        - site - if only the certificate of ZooKeeper's leader has expired, and another
          server does not serve, all servers restart together. The run failed each
          time.
        - site, verify and status playbooks - send a request through the proxy of
          each scheduler. A proxy that cannot reach its scheduler makes the cluster
          unhealthy, and ``site`` restarts it.
        - status - if a firewall closes a port of an ensemble on all machines, the
          advice names all of them. It left out one, which then stayed closed unnoticed.
        - status - on a single machine with ``tls``, a daemon that listens only on
          loopback is named as the cause, and the advice is ``site``.
        - status - the advice to restore names the newest survivor also if only the
          daemons' logs show the damage. It named the first machine of the group.
        - status playbook - with ``--limit``, says that the cluster was checked only
          in part, and no longer advises ``site``. The exit code is unchanged.
        - update_machines playbook - name the key file of a source whose key has expired.
          The former remedy for clusterd had no effect on an installed machine.
        - update_machines, drill - they refuse to stop a member of an ensemble with
          an expired certificate, as ``restart`` does. The ensemble could lose its
          quorum.
        - zookeeper - the refusal of another server ID also says what to do if the
          inventory is right, and the file ``myid`` is wrong.
        - zookeeper, mesos_master and devtools roles - work again if ``ansible_host``
          is a public address behind NAT, and the names already resolve. So does the
          role ``mesos_slave`` if its observer is off, or has its own ``ip``.
      minor_changes:
        - A plain ``molecule test`` in a checkout runs the part of the scenario ``default``
          that CI runs.
        - In a checkout, ``make long-outages`` accepts a release of the upstream scheduler,
          such as ``AURORA=0.25.0``.
        - In a checkout, ``make test-core`` runs the part of the tests that CI adds
          to ``make test``.
        - clients - ``pip install -e .`` works in a checkout.
        - cloudstack and exoscale inventory plugins - warn of an unknown option, and
          name the nearest option, or the equivalent of an option of ``ngine_io.cloudstack``.
        - cluster_monitoring role - add the alert ``ConnectionTableIsFull``.
        - cluster_status filter - is now documented, and returns ``headline``, ``symptoms``
          and ``unchecked``. Its argument ``backups`` is optional.
        - executor - if a task runs out of memory on an agent that keeps ``/tmp``
          in memory, as Debian 13 does, the status says that files there count.
        - executor - when a script succeeds, its filter now gets the end of its input
          although a background program still writes to it. So ``exec > >(upload);
          dump & exit 0`` uploads half a dump, and the task's status names the dump.
          End such a script with ``wait``.
        - hello_world playbook - copy all examples in one step.
        - hosts - where cloud-init manages ``/etc/hosts``, the new unit ``aurora-cluster-hosts.service``
          restores the cluster's names at each boot, before the daemons start. Such
          a machine gets no warning about cloud-init any more, and ``update_machines``
          does not restart its daemons after the reboot.
        - hosts_file - the option ``restore_at_boot`` does the same for your own block.
        - preflight - warn of groups such as ``mesos-slaves``, and of variables such
          as ``mesos_work_dir``, which no role uses.
        - status, verify and site playbooks - the first line says if the work suffers
          although the daemons serve. The symptoms are a route without a healthy instance
          at a balancer, tasks that have waited or crashed for minutes, and tasks
          on an inactive agent. The exit code is unchanged.
      release_summary: "Running tasks keep their old executor, whose last stop can\
        \ still discard data, also in a drain.\nSo after the upgrade, pause the source\
        \ of each ``consumer | loader``, and then restart that job. ``docs/porting.md``\
        \ has the steps from 1.3.\n\nUpgrade from 1.3.0, because it has these faults:\n\
        \n- A stopped pipeline such as ``consumer | loader`` could lose acknowledged\
        \ messages, and the task's status did not say so.\n- A job that succeeded\
        \ could lose the output that it sent through a filter, such as ``exec > >(sed\
        \ \u2026)``.\n- Where cloud-init manages ``/etc/hosts``, a reboot erased the\
        \ cluster's names, and the cluster stayed down.\n- A daemon started beneath\
        \ a data disk that was not mounted. An agent then registered again, and later\
        \ came back without its tasks.\n- A power cut soon after a run could empty\
        \ the firewall's rules, a backup, or an unpacked archive or image.\n- ``update_machines``\
        \ and ``drill`` could cost an ensemble its quorum, if a member's certificate\
        \ had expired.\n- The proxy on ``aurora_scheduler_tls_port`` could answer\
        \ every client with status 502, while ``status`` reported the cluster as healthy.\n\
        - A route stayed at status 503 after somebody had deleted the znodes of its\
        \ instances.\n- The stop of a task could hang on a busy agent with Debian\
        \ 12.\n"
    fragments:
      - advice.yml
      - data-disks.yml
      - embedded-power-cut.yml
      - end-of-a-task.yml
      - names-at-boot.yml
      - power-cuts.yml
      - printed.yml
      - quorum-wait.yml
      - status-work.yml
      - summary.yml
      - team-passwords.yml
      - test-tiers.yml
    release_date: '2027-01-03'
  1.5.0:
    changes:
      bugfixes:
        - A printed command repeats ``ANSIBLE_CONFIG``, ``ANSIBLE_INVENTORY``, ``CLUSTER``
          and ``--become-method``. It could act on another cluster. A line above the
          command names the options that can hold a password, and that you must add
          again.
        - A run that only issues certificates of machines no longer warns that it
          creates secrets. It says that it adds certificates.
        - With a callback other than ``aurora.cluster.brief`` and ``default``, progress
          lines go to standard error. They broke the output of ``ansible.posix.json``.
        - backup, client_settings, build - they work again on a controller with BusyBox.
        - data disks - after data had moved behind a link or to a deeper mount, the
          check kept the daemon from starting without the old disk.
        - data disks - the check missed an absent disk at ``/var`` or ``/var/lib``.
          Its record is now in ``/etc/aurora-cluster-mounts`` too.
        - docs - the remedy for ``exec > >(upload); dump & exit 0`` is ``wait $!``.
          The manual recommended a plain ``wait``, which waits for the filter too,
          and so never ends.
        - executor - a filter, as in ``exec > >(sed ...)``, no longer loses its last
          output if a background program ends at the same moment as the task. On a
          busy agent, the executor could stop such a filter before the end of its
          input.
        - executor - after a script has failed, the second filter of a chain keeps
          its output if the first filter starts short programs.
        - executor - at a shutdown, a one-off job that exited with 0 after SIGTERM
          could count as FINISHED, or begin its next process.
        - executor - at a shutdown, the network could stop before a task had ended.
          With cgroup version 2, it now stays. A pipeline still needs a drain.
        - executor - with cgroup version 1, a small task that exceeds its ``ram``
          no longer fails with only ``Executor terminated``. The processes of tasks
          have the highest ``oom_score_adj`` there, so they also die first if the
          whole agent runs out of memory.
        - hosts - after an upgrade to Debian 13, the unit for the names closed an
          ordering cycle on machines with cloud-init, and a boot could leave the daemons
          without the names. ``site`` renews the unit, and so does ``update_machines``
          before a release upgrade.
        - mesos_master, mesos_slave - if the machine's address came after the daemons,
          they settled on ``127.0.1.1``. They now wait for the address. Both restart
          once for this change.
        - site - an interrupted installation left a ``policy-rc.d`` that kept Debian's
          updates from restarting services. The next run now removes it, and puts
          yours back.
        - site - if the inventory lacks an agent that runs tasks, the run refuses
          to take that agent out of the firewalls and hosts files. One unreadable
          inventory source shut its agents out, and the run reported a healthy cluster.
          ``rotate`` and ``secure`` refuse too. See ``docs/operations/agents.md``.
        - status and collect playbooks - each task on a machine has the time limit
          ``status_timeout``, 300 s by default. A machine that exceeds it is named,
          and is asked nothing more. Before, one stalled disk made these playbooks
          wait for ever.
        - status playbook - says that a machine is ``cut off from`` its peers. ``cannot
          reach`` named the wrong direction if only incoming connections failed.
        - status, verify and site playbooks - the new symptom ``awaited_agent`` shows
          that the master awaits an agent whose tasks the scheduler still calls running.
          Before, such a cluster was "healthy" for ten minutes without a task, for
          example after a boot with less memory.
      minor_changes:
        - The first deployment of six machines with ``tls`` makes 77 module calls
          instead of 84.
        - The sample inventories for CloudStack and Exoscale name Debian 13. Existing
          machines stay as they are. clusterd still needs Debian 12.
        - The sample inventories of local machines turn off ssh's compression. Other
          inventories keep it.
        - cluster_monitoring role - the new alert ``RouteFailsRequests`` fires when
          most responses of a route have had status 500 or above for some minutes.
        - devtools - ``--check`` now reports the links of a former archive that a
          run would remove.
        - docs - ``docs/pipelines.md`` shows how to write a pipeline, and how a reader
          drops a line that a stop has cut. The manual now explains ``UpdateConfig``,
          a job's environment variables, and the limit of open files for tasks.
      release_summary: 'Upgrade the collection, and run ``site``, before you take
        a machine with cloud-init to Debian 13.

        ``docs/porting.md`` has the steps from 1.4, and names each restart.


        Upgrade from 1.4.0, because it has these faults:


        - After an upgrade to Debian 13, a boot of a machine with cloud-init could
        leave the daemons without the cluster''s names.

        - If one inventory source could not be read, ``site`` shut its running agents
        out, and reported a healthy cluster.

        - A command that ``status`` printed for one cluster could act on another cluster.

        - After data had moved to another disk, the check of data disks could keep
        the daemon from starting. It missed an absent disk at ``/var/lib``.

        - A master or an agent listened on a loopback address if the machine''s address
        came late.

        - At a shutdown, the network could stop before the tasks had ended. A one-off
        job that was cut short could count as finished.

        - ``status`` waited for ever if one disk had stalled.

        - An interrupted installation kept Debian''s updates from restarting services.

        '
      security_fixes:
        - rotate, secure - with ``display_args_to_stdout``, or a callback that stores
          the arguments of tasks, one task showed the cluster's passwords in Base64.
          If others can read such a log, run ``rotate``.
    fragments:
      - 1.5.0.yml
      - controller.yml
      - fewer-calls.yml
      - filter-output.yml
      - machines-with-a-past.yml
      - manual.yml
      - missing-agent.yml
      - oom-helper.yml
      - passwords-in-arguments.yml
      - status-ends.yml
    release_date: '2027-01-04'
