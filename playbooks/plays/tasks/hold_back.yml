---
# The machines are asked, and get their facts, whatever --limit says.
- name: Find what this run holds back
  run_once: true
  block:
    - name: Choose the machines to ask
      aurora.cluster.hold_back:
        step: choose
        deploys: "{{ _run_deploys | default(false) }}"
        brings: "{{ _run_brings | default([]) }}"
      register: __aurora_cluster_survey

    - name: Ask the schedulers and an agent which protections they lack
      aurora.cluster.hold_back:
        step: ask
        survey: "{{ __aurora_cluster_survey }}"
        results: "{{ _task.loop_result.results | default([]) }}"
      loop: "{{ __aurora_cluster_survey.machines }}"
      loop_control: {loop_var: __machine}
      delegate_to: "{{ __machine }}"
      delegate_facts: true
      become: true
      timeout: "{{ _run_timeout | default(lookup('ansible.builtin.config', 'TASK_TIMEOUT')) }}"
      register: __aurora_cluster_answers
      ignore_unreachable: true
      ignore_errors: true # the playbook reports a broken machine itself

    - name: Decide what this run holds back
      aurora.cluster.hold_back:
        step: decide
        survey: "{{ __aurora_cluster_survey }}"
        timeout: "{{ _run_timeout | default(omit) }}"
      register: __aurora_cluster_decision

    - name: Record the decision for each machine
      aurora.cluster.hold_back:
        step: record
        facts: "{{ __machine.value }}"
      loop: "{{ __aurora_cluster_decision.facts | dict2items }}"
      loop_control: {loop_var: __machine, label: "{{ __machine.key }}"}
      delegate_to: "{{ __machine.key }}"
      delegate_facts: true
