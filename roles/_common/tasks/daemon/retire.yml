---
# Programs, settings and what the daemon has written stay. Without its unit the machine is no member any more for the plan.
- name: "Gather facts about {{ _common_about.title }}"
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/daemon/facts.yml"
  when: _common_fact not in ansible_facts | aurora.cluster._looks # else a play has

- name: "Stop and disable {{ _common_about.title }}"
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/daemon/stop.yml"

- name: "Remove the systemd units for {{ _common_about.title }}"
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/daemon/remove_units.yml"
