---
# The members that have just started, or the component before this one, may have caused an election.
- name: Find the current leader
  aurora.cluster.component_facts:
    role: "{{ _common_role }}"
  check_mode: false
  when: _common_phase == 'roll' and _common_role in __aurora_cluster_plan.steps

- name: Check the earlier batches
  ansible.builtin.import_tasks: "{{ role_path }}/../_common/tasks/rollout/check_batches.yml"
  when: _run_rollout is defined

- name: Make the batches, with the leader last
  aurora.cluster.role_plan: {role: "{{ _common_role }}", step: batches}
  register: _common_sequence
  run_once: "{{ _common_in_step }}"

- name: Update one batch after another
  ansible.builtin.include_tasks: "{{ role_path }}/../_common/tasks/rollout/batch.yml"
  loop: "{{ _common_sequence.batches }}"
  loop_control: {loop_var: _common_batch}
