---
# Only the last check of a run that changes nothing but the masters.
- name: Check the masters
  ansible.builtin.import_playbook: ../../playbooks/verify.yml
  vars:
    _run_components: [mesos_master]
