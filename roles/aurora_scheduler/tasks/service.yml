---
- name: Check the member's data, unless a plan has
  ansible.builtin.include_tasks: "{{ role_path }}/../_common/tasks/rollout/check_data.yml"
  vars:
    _common_role: aurora_scheduler
  when: _common_steps is undefined

- name: Check the guard, unless a plan has
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/_check_guard.yml"
  vars: {__aurora_scheduler_as_deployed: true}
  when: _common_steps is undefined

- name: Start the Aurora scheduler, or restart it with new settings
  ansible.builtin.import_role:
    name: aurora.cluster._common
    tasks_from: daemon/service
  vars:
    _common_about: "{{ __aurora_scheduler_about }}"

- name: Record the proxy's port for the later calls of this run # the facts are from before the change
  ansible.builtin.set_fact:
    __aurora_scheduler_proxy_port: "{{ aurora_scheduler_tls_port if __aurora_scheduler_has_proxy else 0 }}"
  when: not ansible_check_mode
