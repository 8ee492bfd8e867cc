---
__build_index: "{{ aurora_cluster_builds }}/builds.json"
__build_unclear: "{{ __build_found.results | rejectattr('matched', 'equalto', 1) }}"
# Product to file and checksum, as the index has it.
__build_kept: "{{ __build_found.results | aurora.cluster._kept_archives }}"
