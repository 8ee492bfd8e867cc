---
- name: Write the files that need no restart
  aurora.cluster.component_files:
    role: "{{ _common_role }}"
    only: "{{ _common_first_files | default([]) }}"
