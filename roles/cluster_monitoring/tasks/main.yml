---
# The steps are in _deploy.yml: install, configure, start, verify. The rollout runs them where the plan has a change, one machine at a time.
# A playbook has made that plan. In a user's play, standalone.yml makes it first.
- name: Deploy the monitoring services
  ansible.builtin.include_tasks:
    file: "{{ role_path }}/../_common/tasks/rollout/{{ 'main' if _run_rollout is defined else 'standalone' }}.yml"
    apply: {ignore_errors: false, ignore_unreachable: false} # a play must not ignore a refusal
  vars:
    _common_role: cluster_monitoring
