---
- name: Plan
  ansible.builtin.import_playbook: ../../playbooks/plays/plan.yml
  vars:
    _run_changes: false

- name: Tell each member's turn
  hosts: one
  gather_facts: false
  tasks:
    - name: Say when each member would have its turn
      ansible.builtin.debug:
        msg: "{{ item.component }} {{ item.host }} {{ item.turn }}."
      loop: "{{ __aurora_cluster_plan.rows }}"
      loop_control: {label: ""}
