# From plugins/lookup/brought_file.py
---
- name: Copy a keystore to the machine
  aurora.cluster.component_files:
    files: "{{ {'/etc/zookeeper/keystore.jks': file} | aurora.cluster.packed }}"
  vars:
    file: {content: "{{ lookup('aurora.cluster.brought_file', '/srv/keystore.jks') }}", owner: root, group: zookeeper, mode: "0640"}
