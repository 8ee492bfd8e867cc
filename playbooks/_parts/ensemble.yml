---
# After look.yml. `_run_component` is the ensemble. Members that do not serve start together, and the others follow one at a time.
# The plan says who, in which sequence, and what happens in each turn. It is a fact, and a syntax check knows no hostvars.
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
  hosts: "{{ hostvars | default({}) | aurora.cluster.plan_hosts(_run_component | default(''), ['join', 'roll', 'halt']) }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  serial: 1
  any_errors_fatal: true
  become: true
  tasks:
    - name: Check the earlier batches
      ansible.builtin.import_tasks: tasks/check_batches.yml

    - name: Update the member
      ansible.builtin.import_tasks: tasks/member.yml

    - name: Pause before the next member
      ansible.builtin.pause:
        seconds: "{{ aurora_cluster_pause_between_members }}"
      when: aurora_cluster_pause_between_members | default(0) | int > 0 and not ansible_check_mode
