---
- name: Check the controller's secrets
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/security/check_secrets.yml"
  when: _common_witnesses is undefined

- name: "Start or restart {{ _common_about.title }}"
  block:
    - name: "Enable and start {{ _common_about.title }}"
      aurora.cluster.component_service:
        units: "{{ _common_daemons | map(attribute='unit') }}"
        restart: "{{ _common_restart }}"
        reloading: "{{ _common_reloading }}"
      register: _common_started

    # A daemon that was down, or has just been restarted, has read all there is.
    - name: Restart daemons that are running with outdated settings
      ansible.builtin.include_tasks: "{{ role_path }}/tasks/daemon/restart_outdated.yml"
      when: not _common_restart and (ansible_check_mode or not _common_started.were_down)
  rescue:
    - name: "Show the logs of failed units for {{ _common_about.title }}"
      aurora.cluster.component_health:
        daemon: "{{ _common_about.component }}"
        members: []
        unit: "{{ __item }}"
        expectation: "{{ inventory_hostname }}: systemd could not start {{ _common_about.title }}."
      loop: "{{ _common_daemons | map(attribute='unit') }}"
      loop_control: {loop_var: __item}

    # After a failed reload, the unit still runs. Its access log has a lower priority.
    - name: "Read why the reload failed for {{ _common_about.title }}"
      ansible.builtin.command:
        argv: [journalctl, "--unit={{ __item }}", --priority=notice, --lines=20, --output=cat, --no-pager]
      loop: "{{ _common_reloading }}"
      loop_control: {loop_var: __item}
      register: _common_reload_logs
      changed_when: false
      failed_when: false

    - name: "Report the original error for {{ _common_about.title }}"
      ansible.builtin.fail:
        msg: "{{ inventory_hostname }}: {{ ansible_failed_task.name }}: {{ (_common_failures | map(attribute='msg') | list + _common_logs) | join(' ') }}"
      vars:
        _common_failures: "{{ ansible_failed_result.results | default([ansible_failed_result]) | selectattr('failed', 'defined') | selectattr('failed') }}"
        _common_logs: "{{ _common_reload_logs.results | default([]) | map(attribute='stdout', default='') | map('aurora.cluster._remove_controls') | list }}"
