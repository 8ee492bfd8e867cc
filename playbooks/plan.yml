---
# Look at every machine at once, say what a run would do, and stop before the first change where it must not go on.
- name: Find how the running cluster is secured
  ansible.builtin.import_playbook: plays/hold_back.yml
  vars: {_run_brings: [mesos_slave, aurora_scheduler]}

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
    - name: Warn that site stops at an open cluster
      aurora.cluster.show:
        lines: "{{ __warnings }}"
      vars:
        __warnings: "{{ hostvars[groups['aurora_cluster'] | default([inventory_hostname]) | first] | aurora.cluster._warn_of_held_back }}"
      when: __warnings | length > 0
      run_once: true

    - name: Fail if there are pending changes
      ansible.builtin.fail:
        msg: aurora.cluster.site has pending changes; see the plan above. Failing because plan_detailed_exitcode is set.
      run_once: true
      when:
        - "'plan_detailed_exitcode' | aurora.cluster._read"
        - hostvars | aurora.cluster._has_pending_changes
