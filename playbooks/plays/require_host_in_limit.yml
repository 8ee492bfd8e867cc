---
# Imported by the playbooks that do their work on one host, `_run_needed`. Ansible would skip their plays and report success.
- name: Check that --limit includes the host that does the work
  hosts: localhost,all
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Check that --limit includes the host that does the work
      ansible.builtin.fail:
        msg: Nothing has been changed. This playbook runs on {{ _run_needed }}, which --limit leaves out. Run the playbook without --limit.
      when: ansible_limit is defined and _run_needed not in ansible_play_hosts_all
      run_once: true
