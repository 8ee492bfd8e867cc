---
# Imported first by what does nothing, or harm, under --limit, with `_run_why`.
- name: Check that --limit is not used
  hosts: "{{ 'localhost,all' | aurora.cluster._with_whole_values }}"
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Check that --limit is not used
      ansible.builtin.fail:
        msg: Nothing has been changed. {{ _run_why }} Run the playbook without --limit.
      when: ansible_limit is defined
      run_once: true
