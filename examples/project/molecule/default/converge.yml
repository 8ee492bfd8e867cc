---
- name: Deploy the cluster
  ansible.builtin.import_playbook: aurora.cluster.site
