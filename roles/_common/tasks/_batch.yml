---
# All hosts include this file for each batch. With `when` on the include, Ansible would order the batches by the hosts' answers.
- name: Update the members of this batch
  when: inventory_hostname in _common_batch
  block:
    - name: Update the member
      ansible.builtin.include_tasks: "{{ role_path }}/tasks/{{ _common_plan.turn_file }}"

    # The module pause does not work with the strategy free.
    - name: Pause before the next batch
      ansible.builtin.wait_for:
        timeout: "{{ aurora_cluster_pause_between_members }}"
      when: aurora_cluster_pause_between_members | default(0) | int > 0 and not ansible_check_mode
