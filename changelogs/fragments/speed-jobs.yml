---
minor_changes:
  - jobs - the plan fetches the packed files once for each selected job. It fetched those of every task in the cluster.
  - aurora_job - for an unchanged job, the module starts the client twice instead of four times. It no longer fetches the packed files of every task.
  - aurora job status - the new option ``--without-executor-data`` leaves the processes and packed files out of ``--write-json``.
  - aurora task logs - a large log is several times quicker, once ``site`` has upgraded the observers.
  - The client starts more quickly, and reads the certificate authorities only once.
  - aurora job create - for a one-off job, it waits 3 seconds less for a ZooKeeper that it cannot reach.
