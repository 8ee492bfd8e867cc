# From docs/own-playbooks.md
---
- name: Deploy the cluster
  import_playbook: aurora.cluster.site
