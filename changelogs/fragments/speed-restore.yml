---
minor_changes:
  - >-
    ``restore`` leaves the cluster without a scheduler for a shorter time. If all members serve and need no change, they start together,
    and are checked afterwards. The restore then also removes the backup's election znodes of the masters and schedulers that it has stopped.
bugfixes:
  - >-
    The page on performance said that a restore is without a scheduler 1.4 times as long as a script.
    That script waited for dead ZooKeeper sessions. The ratio of 2.0.0 is 3.7.
