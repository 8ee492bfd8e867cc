---
# Look at every machine at once, say what a run would do, and stop before the first change where it must not go on.
- name: Delete the result of an earlier run
  hosts: "{{ 'localhost,all' | aurora.cluster._with_whole_values }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  tags: [always]
  tasks:
    - name: Delete the result of an earlier run
      aurora.cluster.cluster_plan:
        step: begin
        file: "{{ 'plan_file' | aurora.cluster._read }}"
      when: "'plan_file' | aurora.cluster._read is truthy"
      run_once: true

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
    _run_file: "{{ 'plan_file' | aurora.cluster._read }}"

- name: Report pending changes through the exit code
  hosts: localhost,all
  gather_facts: false
  any_errors_fatal: true
  tags: [always]
  tasks:
    - name: Warn that site stops at an open cluster, and write the plan's file
      aurora.cluster.cluster_plan:
        step: conclude
        file: "{{ 'plan_file' | aurora.cluster._read or omit }}"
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
