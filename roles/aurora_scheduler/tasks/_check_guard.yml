---
# Before a deployed scheduler stops. With __aurora_scheduler_as_deployed, it will start with the files that it has.
- name: Check that the guard compiles
  aurora.cluster.scheduler_guard:
    host: "{{ inventory_hostname }}"
    required: "{{ __aurora_scheduler_needs_guard }}"
    sources: "{{ omit if __aurora_scheduler_as_deployed else __aurora_scheduler_guard_sources }}"
    scripts: "{{ __aurora_scheduler_scripts }}"
    java_home: "{{ aurora_scheduler_java_home }}"
  when: __aurora_scheduler_is_java
