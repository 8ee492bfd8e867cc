---
# Stops the machine's daemons, those first that need others, except `_run_stay`. Tasks run on, and so do the observer and the load balancer, which hold nothing.
# One call for all of them keeps the outage short.
- name: "Stop the daemons on {{ inventory_hostname }}"
  ansible.builtin.shell:
    cmd: |
      for unit in {{ __units | join(' ') }}; do
        # systemd refuses to stop an inactive unit that it cannot load.
        systemctl stop "$unit" || [ "$(systemctl show --property=MainPID --value "$unit")" = 0 ] || exit
      done
  changed_when: true
  when: __units | length > 0
  vars:
    __there: "{{ ansible_facts | aurora.cluster._looks | dict2items | map(attribute='value.units') | flatten }}"
    __wanted: "{{ inventory_hostname | aurora.cluster._units_to_stop(groups, hostvars, _run_stay | default([])) }}"
    __units: "{{ __wanted | map('regex_replace', '$', '.service') | select('in', __there) | list }}"
