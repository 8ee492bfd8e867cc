# From plugins/filter/builds.yml
---
kept: "{{ aurora_cluster_builds | aurora.cluster.builds }}"
