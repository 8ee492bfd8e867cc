---
- name: "Gather facts about {{ _common_about.title }}"
  aurora.cluster.component_facts:
    role: "{{ _common_about.component }}"
    refuse: "{{ _common_refuse }}"
  check_mode: false
