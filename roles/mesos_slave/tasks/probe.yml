---
- name: Gather facts about the Mesos agent
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/look.yml"

- name: Group the machines by state
  ansible.builtin.import_role:
    name: aurora.cluster._common
    tasks_from: group_by_answer
  vars:
    _common_about: "{{ __mesos_slave_about }}"
