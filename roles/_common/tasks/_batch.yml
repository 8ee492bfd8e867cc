---
# All hosts include this file for each batch. With `when` on the include, Ansible would order the batches by the hosts' answers.
- name: Update the members of this batch
  when: inventory_hostname in _common_batch
  block:
    - name: Check that the other members can maintain quorum
      ansible.builtin.include_role:
        name: aurora.cluster._common
        tasks_from: quorum
      vars:
        _common_component: "{{ _common_role }}"
        _common_restarts: "{{ _common_turn == 'roll' }}"
        _common_members: "{{ _common_plan.members }}"
        # Of two members, one is never a majority.
        _common_needs: "{{ groups[_common_role] | difference([inventory_hostname]) if _common_plan.members | length == 2 else [] }}"
      when: _common_plan.members | length > 1

    - name: Update the member
      ansible.builtin.include_tasks: "{{ role_path }}/tasks/_turn.yml"

    # The module pause does not work with the strategy free.
    - name: Pause before the next batch
      ansible.builtin.wait_for:
        timeout: "{{ aurora_cluster_pause_between_members }}"
      when: aurora_cluster_pause_between_members | default(0) | int > 0 and not ansible_check_mode
