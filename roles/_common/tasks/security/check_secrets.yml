---
# Runs before the first change of a playbook or role. The registered answers say that it has run.
# A role may run with the free strategy, which has no run_once. So only a linear play sets _common_check_once.
- name: Check the controller's secrets
  run_once: "{{ _common_check_once | default(false) }}"
  tags: [always]
  block:
    - name: Choose the machines to ask about the secrets
      aurora.cluster.cluster_secrets: {step: choose}
      register: _common_unasked

    - name: Ask other machines which secrets the cluster has
      aurora.cluster.machine_info:
      delegate_to: "{{ __witness }}"
      delegate_facts: true
      loop: "{{ _common_unasked.machines }}"
      loop_control: {loop_var: __witness}
      register: _common_witnesses
      become: true

    - name: Refuse a controller that does not have the cluster's secrets
      aurora.cluster.cluster_secrets: {step: compare}
