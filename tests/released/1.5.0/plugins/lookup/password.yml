# From plugins/lookup/password.py
---
aurora_cluster_job_roles:
  shop:
    uid: 2001
    secrets:
      database: "{{ lookup('aurora.cluster.password', 'shop-database') }}"
