---
# Look at every machine at once, say what a run would do, and stop before the first change where it must not go on.
- name: Write no secrets
  ansible.builtin.import_playbook: plays/begin_reading.yml

- name: Find how the running cluster is secured
  ansible.builtin.import_playbook: plays/hold_back.yml
  vars: {_run_brings: [mesos_slave, aurora_scheduler]}

- name: Run the preflight checks
  ansible.builtin.import_playbook: plays/preflight.yml
  vars: {_run_refuses_colocation: true}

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
      aurora.cluster.cluster_plan: {step: conclude}
      register: __aurora_cluster_conclusion
      run_once: true

    - name: Fail if there are pending changes
      ansible.builtin.fail:
        msg: aurora.cluster.site has pending changes; see the plan above. Failing because plan_detailed_exitcode is set.
      run_once: true
      when:
        - "'plan_detailed_exitcode' | aurora.cluster._read"
        - __aurora_cluster_conclusion.is_pending

- name: Let later plays write secrets
  ansible.builtin.import_playbook: plays/end_reading.yml
