# From plugins/filter/local_subnet.yml
---
instances_local_subnet: "{{ instances_local_cluster | aurora.cluster.local_subnet }}"
