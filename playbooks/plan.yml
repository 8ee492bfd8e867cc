---
# Look at every machine at once, say what a run would do, and stop before the first change where it must not go on.
- name: Run the preflight checks
  ansible.builtin.import_playbook: preflight.yml

- name: Plan the changes
  ansible.builtin.import_playbook: plays/plan.yml
  vars:
    _run_writes_hosts: true
    _run_changes: false

- name: Report pending changes through the exit code
  hosts: localhost,all
  gather_facts: false
  any_errors_fatal: true
  tags: [always]
  tasks:
    - name: Fail if there are pending changes
      ansible.builtin.fail:
        msg: aurora.cluster.site has pending changes; see the plan above. Failing because plan_detailed_exitcode is set.
      run_once: true
      when:
        - "'plan_detailed_exitcode' | aurora.cluster._read"
        - hostvars | aurora.cluster._has_pending_changes
