# From plugins/lookup/secrets.py
---
- name: Show who signs the certificates of the cluster's machines
  ansible.builtin.debug:
    msg: "{{ lookup('aurora.cluster.secrets', inventory_hostname, directory='secrets').authority }}"
