---
# All hosts include this file for each batch. With `when` on the include, Ansible would order the batches by the hosts' answers.
- name: Update the members of this batch
  ansible.builtin.include_tasks: "{{ role_path }}/../_common/tasks/rollout/member.yml"
  when: inventory_hostname in _common_batch

- name: Check this batch
  ansible.builtin.import_tasks: "{{ role_path }}/../_common/tasks/rollout/check_batches.yml"
  when: _run_rollout is defined
