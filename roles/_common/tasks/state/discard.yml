---
# In reverse, because a copy only beside ZooKeeper's logs means that replace.yml was interrupted (_stored/history.py).
- name: "Remove the staging directories: {{ _common_component }}"
  ansible.builtin.file:
    path: "{{ __item }}/replaced-by"
    state: absent
  loop: "{{ _common_seen.directories | reverse | list }}"
  loop_control: {loop_var: __item}
