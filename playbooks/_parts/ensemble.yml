---
# The one way in which an ensemble changes: imported with `_run_component` and `_run_title`, after look.yml. Members that are down start first, so
# that no healthy member stops while another is missing. Then, one at a time: new members, which must not outvote the members that hold the data;
# members that do not serve; the followers; and the leader. In a resize, new members come last, because the others must learn of them first.
# `_run_step` is another entry point of the role than main. Each play finds its machines by the plan, a fact; a syntax check knows no hostvars.
- name: "Start {{ _run_title | default('an ensemble') }}"
  hosts: "{{ hostvars | default({}) | aurora.cluster._acl_hosts(groups) if __only_acls else __members }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  become: true
  vars:
    __members: "{{ hostvars | default({}) | aurora.cluster.plan_hosts(_run_component | default(''), ['start', 'still', 'roll']) }}"
    # A member's turn sets the ACLs. A play of their own would cost each run of site.yml its time.
    __only_acls: "{{ _run_acls | default(false) and __members is string }}"
    __rolls: "{{ __aurora_cluster_plan.rows | aurora.cluster._rows(component=_run_component, host=inventory_hostname, turn='roll') | length > 0 }}"
  tasks:
    - name: Set the ACLs that an earlier run has left out
      ansible.builtin.import_tasks: tasks/znodes.yml
      when: __only_acls

    # Before the new certificate is written: the next run could not tell that a running daemon still has the expired one.
    - name: Stop the member, because the ensemble's certificates have expired
      ansible.builtin.systemd_service:
        name: "{{ ansible_facts['aurora_cluster_' ~ _run_component].daemons | first }}"
        state: stopped
      when: _run_component in __aurora_cluster_plan.expired | default([]) and ansible_facts['aurora_cluster_' ~ _run_component].answer is not none

    - name: Start the member
      ansible.builtin.include_tasks: tasks/member.yml
      when: not __rolls and not __only_acls

    # The next play needs the leader of this moment.
    - name: Gather facts about the member again
      ansible.builtin.include_role:
        name: aurora.cluster.{{ _run_component }}
        tasks_from: look
        rolespec_validate: false
      when: __rolls

- name: "Update one member at a time: {{ _run_title | default('an ensemble') }}"
  hosts: "{{ hostvars | default({}) | aurora.cluster.plan_hosts(_run_component | default(''), ['join', 'roll']) }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  serial: 1
  any_errors_fatal: true
  become: true
  tasks:
    - name: Check the earlier batches
      ansible.builtin.import_tasks: tasks/check_batches.yml

    - name: Check that the other members can maintain quorum
      ansible.builtin.include_role:
        name: aurora.cluster._common
        tasks_from: quorum
      vars:
        _common_component: "{{ _run_component }}"
        _common_restarts: "{{ __aurora_cluster_plan.rows | aurora.cluster._rows(component=_run_component, host=inventory_hostname, turn='roll') | length > 0 }}"
        _common_needs: "{{ (__aurora_cluster_plan.rows | selectattr('component', 'equalto', _run_component)
          | selectattr('host', 'equalto', inventory_hostname) | first).needs }}"

    - name: Update the member
      ansible.builtin.import_tasks: tasks/member.yml

    - name: Pause before the next member
      ansible.builtin.pause:
        seconds: "{{ aurora_cluster_pause_between_members }}"
      when: aurora_cluster_pause_between_members | default(0) | int > 0 and not ansible_check_mode
