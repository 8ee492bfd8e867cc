---
# Stops the machine's daemons, those first that need others, except `_run_stay`. Tasks run on, and so do the observer and the load balancer, which hold nothing.
- name: "Stop the daemons on {{ inventory_hostname }}"
  ansible.builtin.systemd_service:
    name: "{{ item }}.service"
    state: stopped
  loop: "{{ inventory_hostname | aurora.cluster._units_to_stop(groups, hostvars, _run_stay | default([])) }}"
  when: item ~ '.service' in __there
  vars:
    __there: "{{ ansible_facts | aurora.cluster._looks | dict2items | map(attribute='value.units') | flatten }}"
