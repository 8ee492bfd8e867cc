---
# Runs on all members at the same time, while they are stopped. All members get the same copy of the state. None keeps its old data.
- name: "Create a staging directory on the controller: {{ _common_component }}"
  ansible.builtin.tempfile:
    state: directory
    prefix: aurora-cluster-
  delegate_to: localhost
  vars: &controller
    ansible_connection: local
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
    ansible_become: false
  become: false
  run_once: true
  register: _common_place_for_state

- name: "Copy the state of one member to the others: {{ _common_component }}"
  vars:
    _common_saved_in: "{{ _common_place_for_state.path }}"
  block:
    - name: "Save the state on {{ _common_source }}"
      ansible.builtin.include_tasks: "{{ role_path }}/tasks/state/save.yml"
      when: inventory_hostname == _common_source

    - name: "Copy the state from {{ _common_source }}"
      ansible.builtin.include_tasks: "{{ role_path }}/tasks/state/{{ __step }}.yml"
      loop: [unpack, replace]
      loop_control: {loop_var: __step}
      when: inventory_hostname != _common_source and inventory_hostname in groups[_common_component]
  always:
    # A module would need room for its own files, and the reason may be a full disk.
    - name: Remove the state from the controller
      ansible.builtin.raw: rm -rf -- {{ _common_place_for_state.path | quote }}
      changed_when: false
      delegate_to: localhost
      vars: *controller
      become: false
      run_once: true
