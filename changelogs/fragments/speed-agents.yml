---
minor_changes:
  - Each play evaluates ``aurora_cluster_job_roles`` and ``aurora_cluster_logins`` for two machines, and no longer for every agent.
    Templates that use ``inventory_hostname``, ``hostvars``, the lookups ``vars`` and ``template``, or a third party's lookup
    are still evaluated for each machine.
  - Each agent and each certificate of a balancer costs the controller less time, because keys are checked without a test of their primes.
  - hosts_file - a run without a change takes less time with thousands of entries.
