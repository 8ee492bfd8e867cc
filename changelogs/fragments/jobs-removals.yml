---
bugfixes:
  - jobs - jobs are removed only when the jobs of the files run or have finished, and none has failed or is refused. An empty job file, or a cluster that is not
    in ``clusters.json``, prevents removals.
  - jobs - a job that ends and has failed also fails later runs. The plan names unchanged jobs that are pending or restarting, and the result names the
    failed instances that an update has tolerated.
  - jobs - plans and messages hide values of ``jobs_bind`` that come from a vault or look like secrets. Only its owner can read ``jobs_plan_file``, and an
    earlier plan is deleted first.
