---
- name: "Stop and disable {{ _common_about.title }}"
  ansible.builtin.systemd_service:
    name: "{{ __item }}"
    state: stopped
    enabled: false
  loop: "{{ _common_units | intersect(ansible_facts[_common_fact].units) }}"
  loop_control: {loop_var: __item}
