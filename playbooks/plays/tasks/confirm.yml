---
# Imported before something is lost for good or replaced, with `_run_loss`: a description of the loss, in whole sentences.
- name: Require the cluster name as confirmation
  ansible.builtin.fail:
    msg: >-
      Nothing has been changed. {{ _run_loss }} To proceed, run the same command again with -e aurora_cluster_confirm={{ __name }}.
  vars:
    __name: "{{ groups | aurora.cluster.cluster_name(hostvars) }}"
  when: aurora_cluster_confirm | default('') | string != __name | string # a name may be a number
  run_once: true
