---
- name: Find the Java runtime for the Aurora scheduler
  ansible.builtin.stat:
    path: "{{ aurora_scheduler_java_home }}/bin/java"
  register: __aurora_scheduler_java_found
  check_mode: false

- name: Fail if the Java runtime is missing
  ansible.builtin.fail:
    msg: "{{ inventory_hostname }}: {{ __aurora_scheduler_no_java }}"
  when: not __aurora_scheduler_java_found.stat.exists
