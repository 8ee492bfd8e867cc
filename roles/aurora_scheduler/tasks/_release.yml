---
- name: "Download the Aurora scheduler package to the controller: release {{ aurora_scheduler_release }}"
  aurora.cluster.scheduler_release:
    release: "{{ aurora_scheduler_release }}"
    url: "{{ aurora_scheduler_release_url }}"
    directory: "{{ aurora_scheduler_release_directory }}"
  register: __aurora_scheduler_kept
