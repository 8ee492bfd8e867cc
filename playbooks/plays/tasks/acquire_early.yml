---
# One machine after another, whatever --limit says, so that two waiting runs never hold a part each.
- name: Wait for the cluster lock
  aurora.cluster.cluster_lock:
    state: held
    take_over: "{{ 'aurora_cluster_take_over' | aurora.cluster._read }}"
    instead_of: "{{ 'aurora_cluster_take_over_from' | aurora.cluster._read }}"
    timeout: "{{ 'aurora_cluster_lock_timeout' | aurora.cluster._read }}"
  delegate_to: "{{ __holder }}"
  loop: "{{ query('aurora.cluster.plan', 'early_lock_holders') }}"
  loop_control:
    loop_var: __holder
    break_when: __aurora_cluster_early_lock.refusal | default('') | length > 0
  register: __aurora_cluster_early_lock
  ignore_unreachable: true
  ignore_errors: true
  run_once: true

- name: Fail if another run still holds the lock
  ansible.builtin.include_tasks: refuse.yml
  vars:
    _run_refusals: "{{ __aurora_cluster_early_lock.results | map(attribute='refusal', default='') | select }}"
  when: _run_refusals | length > 0
  run_once: true
