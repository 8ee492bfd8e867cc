---
# Only the check before a master's turn, so that a test can prepare the moment at which it runs.
- name: Ask whether a master may stop
  hosts: "{{ stopping | default('one') }}"
  gather_facts: false
  become: true
  tasks:
    - name: Check that the other masters can maintain quorum
      ansible.builtin.include_role:
        name: aurora.cluster._common
        tasks_from: rollout/quorum
      vars:
        _common_component: mesos_master
        _common_needs: []
