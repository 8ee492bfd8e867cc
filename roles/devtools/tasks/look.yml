---
- name: Gather facts about the Aurora clients
  ansible.builtin.import_role:
    name: aurora.cluster._common
    tasks_from: daemon/facts
  vars:
    _common_about: "{{ __devtools_about }}"
