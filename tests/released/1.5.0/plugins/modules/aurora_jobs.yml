# From plugins/modules/aurora_jobs.py
---
- name: Make the jobs match the files
  aurora.cluster.aurora_jobs:
    src: [~/jobs]
    cluster: example
    bind: {version: 1.4.2}
    remove: [www-data/prod]
  become: true # the login for the scheduler of a secured cluster is root's
