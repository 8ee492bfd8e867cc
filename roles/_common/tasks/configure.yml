---
- name: "Write the configuration and systemd units for {{ _common_about.title }}"
  aurora.cluster.component_files:
    role: "{{ _common_about.component }}"
