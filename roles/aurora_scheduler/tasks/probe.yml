---
- name: Gather facts about the Aurora scheduler
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/look.yml"

- name: Group the machines by state
  ansible.builtin.import_role:
    name: aurora.cluster._common
    tasks_from: group_by_answer
  vars:
    _common_about: "{{ __aurora_scheduler_about }}"
