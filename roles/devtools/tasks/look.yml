---
- name: Gather facts about the Aurora clients
  ansible.builtin.import_role:
    name: aurora.cluster._common
    tasks_from: look
  vars:
    _common_about: "{{ __devtools_about }}"
