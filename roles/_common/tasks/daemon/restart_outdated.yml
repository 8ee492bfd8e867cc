---
# The unit notes what it reads when it starts. So a run that was cut off between writing a setting and restarting is made good by
# the next one, which a handler could not do.
- name: "Check whether a restart is needed for {{ _common_about.title }}"
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/daemon/facts.yml"

- name: "Restart {{ _common_about.title }}"
  ansible.builtin.systemd_service:
    name: "{{ __item.key }}"
    state: "{{ 'reloaded' if __item.key in _common_reloading and not __item.value.hangs else 'restarted' }}"
    daemon_reload: true
  loop: "{{ ansible_facts[_common_fact].daemons | dict2items }}"
  loop_control: {loop_var: __item, label: "{{ __item.key }}"}
  when: __item.key in ansible_facts[_common_fact] | aurora.cluster._units_to_renew(_common_steps | default({}), ansible_check_mode)
