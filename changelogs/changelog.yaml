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
  2.0.0:
    changes:
      breaking_changes:
        - A job file declares its encoding by the rules of Python 3, so the client
          reads it as Python does. If it is refused, put the ``coding:`` comment by
          itself on the first line, without a byte-order mark. Or remove the comment,
          and save the file as UTF-8.
        - A new cluster is refused if ``.secrets`` beside its inventory belongs to
          another inventory, so that staging no longer gets production's passwords.
          Set ``aurora_cluster_secrets_directory`` to another directory, or to the
          same one to share it. Running clusters are not refused.
        - An inventory that joins other people's Mesos or ZooKeeper must set ``aurora_cluster_security``,
          because no default can know their level. A role on a machine outside its
          group needs ``none``.
        - Job files, ``clusters.json``, ``.netrc``, ``cloudstack.ini``, the embedded
          scheduler's settings, public keys, and lists of hosts or checksums are no
          longer read in UTF-16 or UTF-32, so no encoding is guessed. Save them as
          UTF-8. Secrets and backups are read as before.
        - The default of ``aurora_cluster_security`` is ``tls``, so that nobody without
          a login runs a job. If a cluster runs open and its inventory names no level,
          ``site``, the roles and the other playbooks that deploy stop before any
          change. Run ``secure``, or write ``aurora_cluster_security=none``. Until
          then, operations such as ``status``, ``backup``, ``drain`` and ``restore``
          work as before. A new cluster, also of only ZooKeeper, writes its secrets
          to ``.secrets`` beside the inventory. Keep them, because later runs need
          them. If that place is read-only, set ``aurora_cluster_secrets_directory``.
        - The default of ``aurora_scheduler_tls_port`` is 8443, so that logins are
          encrypted. A cluster with ``tls`` gets the proxy with its next ``site``.
          Open the port to your clients, and write the members' settings again with
          ``client_settings``. The value 0 keeps the proxy off. Without internet access,
          run ``bundle`` again, because the proxy needs nginx.
        - The promise of compatibility is smaller, so that the collection needs no
          code for old programs. What the user pages of 1.5.0 teach keeps working,
          and stored data opens in every later release. Use only what the pages show;
          ``docs/porting.md`` has the limits.
        - With ``-i host,``, the secrets directory is ``.secrets`` in the working
          directory, and no longer the misnamed ``None/.secrets``. Move your secrets
          there.
        - audit - fails if jobs or their output can be read without a login, or if
          an upstream scheduler has not loaded the guard. So it no longer passes a
          cluster that shows its jobs to everybody. Run ``site`` first.
        - aurora_scheduler - in a secured cluster, reading jobs needs a login, also
          on port 8081, so tasks and outsiders no longer see the jobs and their code.
          Only ``/health``, ``/leaderhealth``, ``/vars`` and ``/vars.json`` stay open.
          The next ``site`` brings this. Give your tools any login, or set ``aurora_scheduler_open_reading``.
        - client - ``aurora task run`` exits with 4 if its command fails on any instance,
          so a script no longer takes a failure for a success. It exited with 0. Where
          a failure is expected, as with ``grep``, end the command with ``|| true``.
        - client - an update or a restart could succeed before the health check had
          failed a broken instance. Without ``watch_secs``, both now watch for at
          least the time that the check needs. This includes ``jobs`` and ``aurora_job``.
          A job with a slow check takes longer to update. ``watch_secs=45`` keeps
          the former time.
        - cluster_monitoring - a job's own metrics named ``aurora_job_*``, ``aurora_cron_*``
          or ``aurora_task_*`` get the prefix ``exported_``, so that they cannot raise
          another job's alerts. Add the prefix in your queries.
        - executor - a filter no longer takes half its input for the whole. In ``exec
          > >(upload); dump & exit 0``, the dump was ended, the upload committed a
          part, and the task was FINISHED. Now the program gets two seconds to end.
          Then the filter gets SIGTERM before its input ends, and the process fails.
          The same holds for a FIFO. A script with an idle helper and a filter such
          as ``sed`` fails too. End the script with ``wait $!``, or start the program
          with ``>/dev/null 2>&1``. Nothing changes for a copier such as ``tee``,
          or for a filter that ignores SIGTERM.
        - hosts_absent - it leaves the firewall alone. It used to open every port
          of a running cluster. To remove the rules, run ``firewall`` with ``firewall_enabled=false``.
        - jobs - a one-off job no longer runs again after two days, so a deployment
          does not repeat a migration. To repeat the job, use ``aurora job create``
          or a cron job.
        - mesos_slave - in a secured cluster, the observer at 127.0.0.1 shows tasks
          without a login only to root, so no task reads the output of another. Other
          local users must log in.
        - zookeeper - the data directories of a secured cluster have the mode 0750,
          because every task on a server's machine could read the embedded scheduler's
          jobs there. If a program of yours reads them, add its user to ``zookeeper_group``.
      bugfixes:
        - A Latin-1 letter in a comment of ``~/.netrc`` no longer stops the calls
          to Exoscale, or the download of ``aurora_scheduler_release`` from your own
          server.
        - A full disk or a killed run while the authority is generated no longer blocks
          the next run.
        - A secured cluster deploys on the servers of ``aurora_cluster_zookeeper``.
          The run failed if the inventory had no group ``zookeeper``.
        - A secured ensemble works with ZooKeeper 3.9.4 and later, whose FIPS mode
          refuses the members' login. The members of a secured ensemble restart once,
          one after another. Older releases of ZooKeeper keep their settings. The
          members' lines in the journal now have the tag ``sh``, so select them by
          unit.
        - An authority from a plain ``openssl req -x509`` works on Debian 13.
        - Mesos' page - with TLS, the link to Aurora leads to port 8443, so that a
          browser does not send the password unencrypted.
        - Preflight tries your own authority with a trial certificate, and refuses
          one that cannot sign for a machine. Certificates copy the authority's key
          identifier, so authorities from Go or GnuTLS work.
        - The block in root's ``~/.netrc`` no longer makes the file invalid for Python
          if the file ended with an empty line or a space.
        - The user or group of a daemon may have a dot in its name if it exists already.
        - client - a password in UTF-8 with letters outside of ASCII now works if
          a comment of ``~/.netrc`` has a Latin-1 letter.
        - client - templates that repeat each other are refused at 4 MB, the limit
          for one task. They filled the memory.
        - collect, status - a failed task is reported once. A second error followed
          for each machine.
        - data disks - a daemon started on an old copy of its data if an absent disk
          uncovered an old symbolic link to that copy. Such a link now counts as a
          move only if it is newer than the record of the mounts. Run ``site`` to
          update the check. It restarts no daemon.
        - embedded scheduler - a job's page says "running" in place of "healthy",
          counts the instances that have ended, and shows the last success. A rollback
          counts only the instances that it changed.
        - embedded scheduler and observer - the filter ignores case, applies to updates,
          and says when nothing matches.
        - executor - a short script such as ``exec > >(gzip >out.gz); echo row`` no
          longer loses its output on a busy agent. If the script ended before its
          filter had started, the filter was stopped, and the task was FINISHED. The
          executor now waits up to five seconds for the filter to start.
        - executor - a task is FAILED if a shutdown cuts its filter short. It was
          FINISHED.
        - executor - a task no longer starts its next process if it was killed while
          the executor ended what the former process had left behind.
        - executor, observer - they no longer fail if any process of the agent ends
          at the moment at which they list the processes.
        - jobs - a one-off job, such as a migration, ran again at each deployment
          once the scheduler had forgotten it. Its last run is now recorded in ZooKeeper.
          A job that the scheduler still knows gets its record at the first run. An
          older job runs once more. Run ``site`` first, which updates the clients.
          The module ``aurora_jobs`` records only on a ``devtools`` machine, and in
          a secured cluster only with ``become`` and this release on the controller.
        - mesos_slave - in your own play, the role planned a change of only the routes
          or the stop delay, wrote nothing, and succeeded. Run such a play once more.
        - observer - a process is ``LOST`` if its task has ended without a record
          of the process's end, as after a kill for memory. It stayed ``RUNNING``.
        - "observer - a program that fetches ``/file/\u2026`` or ``/logs/\u2026``\
          \ gets the whole file. It got only the last 256 KiB, or a page. Each file\
          \ has a link to download it. For a part of a file, fetch ``/filedata`` or\
          \ ``/logdata``."
        - observer - the page of a log follows it across rotations, marks each gap,
          and says if earlier output is not shown.
        - playbooks - a run went on to the next component if the last member of a
          rolling restart became unreachable.
        - preflight - a program on ``127.0.0.1`` no longer blocks a TCP route with
          the same port, unless the route has ``networks``.
        - provision - the wait for a local machine ends five seconds after the machine's
          process has ended.
        - reconfigure - if an agent got the former name of another agent in the same
          run, the wrong one could be drained. This is now refused before any change.
          To swap two names, give both agents unused names first.
        - reconfigure, remove, update_machines - on a machine that was cloned from
          an agent's disk, these drained the original agent, and the first two marked
          it as gone. A name that belongs to another machine's agent is now refused,
          with the command that makes the clone a new agent.
        - restore - it no longer refuses to run if the only load balancer, or each
          agent, is on a new machine.
        - rotate - after an interruption, it could report success and keep old passwords.
          It now generates new passwords in the place of any old ones, also on another
          controller.
        - rotate, restore - the machines record an unfinished run. ``status`` prints
          the command that finishes it, and ``site`` refuses meanwhile. Before, ``status``
          advised steps that undid a rotation, or started a half restored cluster.
        - status - during an unfinished ``rotate`` with a machine down, it no longer
          warns that the inventory's logins have changed.
      minor_changes:
        - Each new set of ``make up`` has its own secrets, in ``/var/lib/aurora-cluster/NAME/secrets``,
          which ``make down`` removes. An existing set keeps ``inventory/.secrets``.
        - Generated certificates also have the names from ``hosts_domain``, ``hosts_aliases``
          and the ``*_hostname`` variables. A certificate that lacks one is issued
          again, and its daemons restart. For your own certificates, without ``ca.key``,
          or with read-only secrets, preflight only warns.
        - Preflight warns of a variable of the collection that is written in capital
          letters, because it has no effect.
        - The clouds open port 8443 to the administrators' networks too.
        - The first run of a secured cluster ends with the advice to keep its secrets.
        - The level ``tls`` works on machines that have only a DNS name. Their certificates
          include the address to which the name resolves.
        - With the clouds' sample inventories, a new cluster of ``CLUSTER=blue`` has
          its own secrets, in ``.secrets-blue``. A secured cluster keeps ``.secrets``.
          Copy ``aurora_cluster_secrets_directory`` and ``keeps_shared_secrets`` from
          the sample's ``cloud.yml`` into your copy.
        - aurora client - ``aurora job run KEY -- COMMAND`` runs a command in a copy
          of the job's task, prints its output, and exits with its code. It needs
          no ssh.
        - aurora client - ``aurora task top KEY`` shows each instance's processor
          time, memory and disk beside its limits, for a job or a whole role.
        - aurora_scheduler - the proxy runs beside an nginx of yours. The role masks
          ``nginx.service`` only if it installs nginx.
        - backup - the playbook names the directories of job roles, which it leaves
          out.
        - cluster_balancer - a balancer starts before the agent of its machine, and
          with cgroup version 2 stops after the tasks. The next ``site`` reloads each
          balancer once.
        - cluster_balancer - every balancer serves its TCP routes at ``127.0.0.100``
          too. With ``cluster_balancer_local``, it serves nothing else. Give each
          agent such a balancer, and tasks keep their database while another machine
          reboots. The shop does so now.
        - cluster_monitoring - Prometheus has each task's processor time, memory and
          disk beside its limits, and the page has graphs of the highest.
        - cluster_monitoring - ``TasksArePending`` and ``ServiceKeepsCrashing`` fire
          for each job, with the labels ``role`` and ``aurora_job``. One message still
          holds all jobs.
        - cluster_monitoring - the new alert ``CronJobFailed`` fires while the last
          run of a cron job has failed.
        - embedded scheduler - the page ``/agents`` has each agent's capacity and
          a link to its observer. A task that is larger than every agent says so.
          The reasons say ``CPU`` and ``RAM``, as upstream's do.
        - embedded scheduler and observer - a browser gets an error as a page with
          a way back. A job's key with its cluster or an instance leads to the job.
        - jobs - if several services will be updated one after another, the plan names
          ``jobs_at_once``.
        - observer - a task's page links to its job, if the task has started with
          this release's executor.
        - playbooks - ``aurora_cluster_pause_between_members`` also applies after
          a changed load balancer or monitoring machine, as it did in your own plays.
          Ctrl-C no longer offers to skip the pause.
        - playbooks - ``site`` and the playbooks of the components apply their roles
          with ``roles:``, through the same rollout as your own plays.
        - playbooks - ``update_machines``, ``balancer_absent`` and ``reset`` name
          the TCP routes that other machines are connected to before they stop a balancer.
        - playbooks - one module call inspects all components of a machine, side by
          side. If one of them hangs, ``status`` names it and shows the others.
        - restore - the backup is unpacked before the daemons stop, so the outage
          is shorter. If a disk has no room, the run ends while the cluster still
          serves.
        - roles - a member that fails in your own play is reported as in ``site``,
          with the way to roll back. Deployed load balancers change one at a time
          there too, even if they are not healthy.
        - roles - one module call enables and starts all units of a component, and
          an installation no longer reads apt's lists to find holds.
        - rotate - it ends by naming the passwords that have changed.
        - rotate - it keeps the passwords that it replaces in a directory ``passwords-ID.old``
          among the secrets, because another cluster may share them.
        - site - the refusal for an agent that the inventory lacks says to wait 75
          s if the machine is dead.
        - status - it names a machine that has retired passwords, and advises ``rotate``.
        - status - names an agent that the master has marked as gone, and prints the
          command that makes it a new agent.
      release_summary: "This release breaks some things. Each entry below has its\
        \ gain and its step. ``docs/porting.md`` has the commands of the upgrade,\
        \ and names each restart.\nGoing back to 1.5.0 works, and that page has the\
        \ steps.\nMost clusters meet one of these:\n\n- A cluster has passwords and\
        \ TLS by default, so that nobody without a login runs a job. If yours runs\
        \ open, run ``secure``, or set\n  ``aurora_cluster_security`` to ``none``.\
        \ Until then, ``site`` stops before any change.\n- A cluster with ``tls``\
        \ gets a proxy that encrypts the clients' logins. Open port 8443 to your clients.\n\
        - In a secured cluster, reading jobs needs a login, so that no task sees the\
        \ code of another. Give your tools any login.\n- Some failures no longer pass\
        \ for a success: a filter that got half its input, a failed ``aurora task\
        \ run``, and an update with a slow health check.\n  Check the scripts and\
        \ jobs that these entries describe.\n- The names that had a deprecation warning\
        \ in 1.5.0 are removed, so each thing has one name. Use their replacements.\n"
      removed_features:
        - The entry point ``probe`` of the roles ``zookeeper``, ``mesos_master``,
          ``mesos_slave`` and ``aurora_scheduler`` is removed. Use ``look``. It makes
          no groups such as ``zookeeper_seen_leader``, so use ``group_by`` with ``aurora_cluster_ROLE.answer.mode
          | default('down')``.
        - The filter ``cluster_table`` is removed. Use ``cluster_status``.
        - The filter ``missing_controllers`` is removed. Use ``cgroup_controllers``
          of the module ``machine_info``.
        - The filter ``without_userinfo`` is removed. Use ``ansible.builtin.regex_replace('://[^/\s]*@',
          '://')``.
        - The filters ``component_directories``, ``components``, ``given_for_this_run``,
          ``hosts_files_to_write``, ``hosts_lines``, ``lock_hosts``, ``machines_without_address``,
          ``renamed``, ``restored``, ``scheduler_addresses``, ``scheduler_kind`` and
          ``unseen`` are removed. They served only the collection's playbooks, and
          have no replacement.
        - The form ``cluster_units(group_names)`` is removed. Apply ``cluster_units(groups,
          hostvars)`` to the name of a machine.
        - The form ``machine_problems(groups, seen, hosts)`` is removed. Apply ``machine_problems(groups,
          hosts)`` to the results of ``machine_info``.
        - The internal module ``zookeeper_info`` is removed. Call the role ``zookeeper``
          with the entry point ``look``, and read ``answer`` of the fact ``aurora_cluster_zookeeper``.
          It is null if the server does not run.
        - The links ``requirements.txt`` and ``bindep.txt`` are removed. Use ``meta/ee-requirements.txt``
          and ``meta/ee-bindep.txt``.
        - The module ``listening_ports_info`` is removed. Use ``listening`` of the
          module ``machine_info``.
        - The option ``together`` of the internal module ``route_info`` is removed.
          Use ``batches``.
        - The option ``units`` of the internal module ``component_units`` is removed.
          Use ``components``, or ``ansible.builtin.service_facts`` for units of your
          own.
        - The playbooks ``agents``, ``clients``, ``ensemble``, ``inventory``, ``look``,
          ``masters``, ``members``, ``programs``, ``save``, ``state``, ``unlimited``
          and ``whole`` are removed. Use ``site``, or another playbook that ``playbooks/README.md``
          lists, such as ``plan``, ``status`` or ``backup``.
        - The value ``on_conflict=replace`` is refused by the role ``hosts`` and the
          module ``hosts_file``. Use ``release``.
        - The values ``duplicates=allow``, ``loopback=keep`` and ``on_missing=skip``
          are refused by the role ``hosts``, the module ``hosts_file`` and the filter
          ``hosts_entries``. Use ``warn``.
        - The variables ``common_download_directory`` and ``common_package_directory``
          are refused. Use ``_common_download_directory`` and ``_common_package_directory``.
      security_fixes:
        - The daemons of ``make demo`` need a login, so other users of the computer
          can no longer run programs as you.
        - aurora_scheduler - ``rotate`` made the embedded scheduler's jobs readable
          for everybody who can reach ZooKeeper. It no longer does, and the scheduler
          hides them again at its next start.
        - executor - the files that ``Unpack`` packs are no longer on a command line,
          where other tasks could read them while a task started.
    fragments:
      - 2.0.0.yml
      - cloned-agents.yml
      - cut-filters.yml
      - early-errors.yml
      - former-names.yml
      - hosts-absent-firewall.yml
      - job-alerts.yml
      - jobs-at-once.yml
      - local-balancer.yml
      - netrc-and-users.yml
      - old-link.yml
      - one-look.yml
      - one-off-jobs.yml
      - one-rollout.yml
      - own-authority.yml
      - proxy-beside-nginx.yml
      - reading-needs-login.yml
      - restore-outage.yml
      - secrets-directory.yml
      - secure-by-default.yml
      - secured-on-external-zookeeper.yml
      - task-run-fails.yml
      - text-encodings.yml
      - tls-with-dns-names.yml
      - top-and-run.yml
      - unfinished-runs.yml
      - watch-time.yml
      - web-pages.yml
      - zookeeper-fips.yml
    modules:
      - description: (internal) Enable and start the systemd units of a component.
        name: component_service
        namespace: ''
      - description: (internal) List the TCP routes of this machine's balancer that
          other machines are connected to.
        name: route_connection_info
        namespace: ''
      - description: (internal) Try a login at a scheduler, as Aurora's client would.
        name: scheduler_login
        namespace: ''
    plugins:
      lookup:
        - description: (internal) Select the hosts of one of the collection's plays.
          name: plan
          namespace: null
    release_date: '2027-01-05'
  2.0.1:
    changes:
      bugfixes:
        - Debian's ``nginx.service`` stays off after ``reset`` and a later update
          of nginx, because ``reset`` keeps its mask. ``site`` also protects a scheduler's
          machine that 2.0.0 has reset. If that machine has no scheduler any more,
          or an update has already enabled the unit, run ``systemctl mask --now nginx``
          there, unless you use it.
        - The callback ``brief`` no longer makes Molecule's step ``idempotence`` pass
          for a task that always changes. Molecule fails, and names the task.
        - The callback ``brief`` no longer says "Done" for a run that Ansible ended
          early because of ``any_errors_fatal`` or ``run_once``. It shows the cause.
        - The callback ``brief`` shows the error of a drain that failed or timed out,
          and the errors behind a failed installation and a backup that cannot be
          unpacked. It no longer reports an error in imported tasks from which a rescue
          has recovered.
        - The load balancer can be reloaded after ``/tmp`` has been emptied. The upgrade
          reloads it, and does not restart it.
        - The plan sees when root's login in ``~/.netrc`` is gone or changed, and
          ``site`` restores it.
        - The playbook ``client_settings`` writes the settings while a scheduler's
          machine is down.
        - The playbook ``secure`` ends with the firewall's rules of the new level.
          It left them to the next ``site``.
        - The playbook ``status`` says that a disk is full if a machine has no space
          or inodes left for temporary files. It called such a machine unreachable.
          It names ``df -h`` and ``df -i``, and so do preflight and the callback ``brief``,
          which printed a traceback.
        - The scheduler's proxy needs no temporary files. Large jobs failed with HTTP
          500 if ``/tmp`` was full or had been emptied.
        - The scheduler's proxy no longer passes half an answer of the upstream scheduler
          as a whole one, so the client retries after a failover.
        - The upstream scheduler answers a large call with its redirect, or refuses
          its password. The proxy often returned HTTP 502 instead.
        - aurora client - ``aurora job run`` dropped its input without a word. It
          now refuses an unread file, and warns of other input that has data. If the
          command needs no input, add ``</dev/null``. ``aurora task run`` warns too.
        - aurora client - ``aurora job run`` fails if the command has removed its
          log files. With a closed standard error, it no longer mixes messages into
          its output.
        - aurora client - ``aurora job run`` succeeded although a full disk on the
          agent had lost a part of the output. It now fails. This needs the new executor,
          so run ``site``.
        - aurora client - it crashed under a uid without a name, as in many CI containers.
          It now takes the uid as a job's owner, and needs no home directory.
        - aurora client - the upstream scheduler refused the jobs of a local user
          such as ``ann@corp.example``. In a job's owner, such characters now become
          ``_``. This restarts no job.
        - executor - during a machine's shutdown, a job could fail although its filter
          had ignored SIGTERM and finished its work.
        - executor - the last status of a task names the processes whose output the
          agent could not write, and ``aurora task logs`` prints a note.
        - executor - the scheduler no longer repeats the command of ``aurora job run``
          if the agent's disk is full at the command's end.
        - mesos_slave role - the entry point ``health`` finds the observer of a cluster
          that runs without passwords and names no level.
        - playbooks - the lock on the cluster failed on a controller whose uid has
          no name.
      release_summary: 'This release has only fixes. Install it soon: 2.0.0 sends
        the operator''s password over the network unencrypted.

        If you have your own firewall, open port 8443 between the machines first.
        ``docs/porting.md`` has the commands of the upgrade, and names each restart.

        '
      security_fixes:
        - After an interrupted or limited upgrade from 1.5, a run no longer removes
          the proxy, the login for reading or the observer's login from a machine
          that has it. Clients get the proxy's address when all schedulers have the
          proxy.
        - The scheduler's proxy stores no upload. Anybody who reached port 8443 could
          fill ``/tmp``, even without a login.
        - With ``sudo -E``, the operator's password went into the ``~/.netrc`` of
          the user who ran ``sudo``. ``site`` now writes it into root's home, and
          removes it from that user's file if it runs with ``sudo -E`` again. Run
          ``rotate`` if that user must not know the password.
        - With ``tls``, monitoring and playbooks such as ``drain`` and ``backup``
          sent the operator's password unencrypted to the schedulers' port 8081. They
          now use the proxy, or call a scheduler on its own machine. If you have your
          own firewall, open port 8443 between the machines. Then run ``aurora.cluster.site``,
          which moves monitoring to the proxy. If others could read your network,
          change the passwords with ``aurora.cluster.rotate`` afterwards.
        - firewall role - in your own play, a cluster that runs without passwords
          and names no level gets the rules of ``none``. It got those of ``tls``,
          which opened its observers to ``firewall_team_cidrs``, and took the scheduler's
          port out of a public range.
    fragments:
      - client-users.yml
      - filter-at-shutdown.yml
      - hidden-errors.yml
      - job-run.yml
      - levels-and-protections.yml
      - proxy.yml
      - scheduler-login.yml
      - summary.yml
    release_date: '2027-01-08'
