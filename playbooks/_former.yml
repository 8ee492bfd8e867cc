---
# Imported by a playbook that has another name now, with `former`, the one that it had.
- name: Report the playbook's new name
  hosts: "{{ 'localhost,all' | aurora.cluster._with_whole_values }}"
  gather_facts: false
  tasks:
    - name: Report the playbook's new name
      ansible.builtin.debug:
        msg: This playbook has been renamed to {{ former | aurora.cluster._renamed('playbook') }}.
      run_once: true
