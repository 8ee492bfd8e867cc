---
# Imported by each deprecated name of an internal playbook, with that name in `_run_former`.
- name: Report that the playbook is internal
  hosts: "{{ 'localhost,all' | aurora.cluster._with_whole_values }}"
  gather_facts: false
  tasks:
    - name: Report that the playbook is internal
      ansible.builtin.debug:
        msg: "{{ _run_former | aurora.cluster._deprecate_playbook }}"
      run_once: true
