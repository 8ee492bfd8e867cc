---
- name: Unlock the cluster
  ansible.builtin.import_tasks: ../../../roles/_common/tasks/rollout/release_lock.yml
