---
- name: "Gather facts about {{ _common_about.title }}"
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/daemon/facts.yml"
  when: _common_fact not in ansible_facts | aurora.cluster._looks # else a play has

- name: "Stop and disable {{ _common_about.title }}"
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/daemon/stop.yml"

# So that it does not count as a member with data when the machine joins again.
- name: "Move aside the state of {{ _common_about.title }}"
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/state/move_aside.yml"
  loop: "{{ ansible_facts[_common_fact].directories }}"
  loop_control: {loop_var: _common_directory_with_state}

- name: "Remove the systemd units for {{ _common_about.title }}"
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/daemon/remove_units.yml"

# A unit of Mesos' package that other components need there is masked, as on any machine that is no member.
- name: "Mask the packaged units for {{ _common_about.title }}"
  ansible.builtin.file:
    src: /dev/null
    path: /etc/systemd/system/{{ __item }}
    state: link
  loop: "{{ _common_unwanted_mesos_units | intersect(_common_daemons | map(attribute='unit')) }}"
  loop_control: {loop_var: __item}

# Last, because they are what tells the next run that it has to go on here if this one is cut off.
- name: "Remove the configuration for {{ _common_about.title }}"
  aurora.cluster.component_files:
    role: "{{ _common_about.component }}"
    state: absent
    paths: "{{ _common_daemons | map(attribute='environment_file') | union([_common_about.settings.path]) }}"
