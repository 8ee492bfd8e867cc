---
- name: Check that this computer can run the machines
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/_check.yml"

- name: Start the package cache
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/_cache.yml"

- name: Build an image for each Debian release
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/_image.yml"
  loop: "{{ __instances_local_machines | map(attribute='release') | unique }}"
  loop_control: {loop_var: __instances_local_release}

- name: Start the machines
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/_machines.yml"
