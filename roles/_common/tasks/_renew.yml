---
# The unit notes what it reads when it starts. So a run that was cut off between writing a setting and restarting is made good by
# the next one, which a handler could not do.
- name: "Check whether a restart is needed for {{ _common_about.title }}"
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/look.yml"

- name: "Restart {{ _common_about.title }}"
  ansible.builtin.systemd_service:
    name: "{{ __item.key }}"
    state: "{{ 'reloaded' if __item.key in _common_reloading and not __item.value.hangs else 'restarted' }}"
    daemon_reload: true
  loop: "{{ ansible_facts[_common_fact].daemons | dict2items }}"
  loop_control: {loop_var: __item, label: "{{ __item.key }}"}
  vars:
    # In check mode nothing was written, and what would have been still differs.
    __unwritten: "{{ ansible_check_mode and __item.value.differs.values() | difference(['owner', 'mode']) | length > 0 }}"
    # Only in a turn of its own, because the member copies the missing data from the others.
    __needs_new_log: "{{ ansible_facts[_common_fact].history.lacks_writes | default(false) and __turns | length > 0 }}"
    __turns: "{{ __aurora_cluster_plan.rows | default([]) | aurora.cluster._rows(component=_common_about.component, host=inventory_hostname, turn='roll') }}"
  when:
    - __item.value.active
    - __item.value.unread | length > 0 or __item.value.hangs | length > 0 or __unwritten or __needs_new_log
