---
minor_changes:
  - "``aurora job revert KEY`` shows the difference to the former good version, and rolls to it. It needs no job file."
  - A failed update or restart prints the instance, the reason and the end of its standard error, also in the module ``aurora_job``.
    "Out of memory" is said in those words, with the job's limit. The reason of a crash names the exit code or the signal.
bugfixes:
  - "``aurora job restart`` and ``aurora_job`` watch each batch for 30 seconds (``--watch-secs``, ``watch_secs``), stop at the first failure, and fail.
    Before, a restart could end all instances and report success."
  - "``--wait-until`` of ``aurora job create`` and ``job add`` fails and says why if the job fails or keeps crashing.
    Before, it reported success or waited for ever."
  - "``aurora cron schedule`` refuses a date that does not exist before the upstream scheduler replaces the working schedule.
    ``cron start`` fails if the run is dropped. ``aurora sla`` refuses an unknown job, and ``sla_host_drain`` an unknown host."
  - The clients explain a quota that is missed by a rounding error. ``increase_quota`` no longer falls short by one.
  - The embedded scheduler records the login as the author of an update.
  - An empty selection no longer means everything, and ``aurora-admin prune_tasks`` sends nothing if no task matches.
    Before, the upstream scheduler then deleted all tasks of the cluster.
  - A closed pipe no longer stops a command halfway with exit code 0. A kill gives up after 254 seconds for a batch.
    ``host_drain`` writes ``--unsafe_hosts_file`` after a time-out too.
    ``update start`` no longer reports an unchanged job while another update of the upstream scheduler may still roll back.
  - As with Apache's clients, killing a job without tasks succeeds, as does restarting a job that has ended.
    ``update start --strict`` accepts a new job, ``job diff`` compares cron jobs,
    and ``aurora-admin`` accepts ``-v``, ``-q`` and the logging flags.
