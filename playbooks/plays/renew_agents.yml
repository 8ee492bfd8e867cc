---
# Only reconfigure and secure plan that an agent is drained and becomes a new agent. This follows deploy_agents.yml, which starts the stopped agents.
- name: Check the services that an unfinished run has moved
  hosts: "{{ query('aurora.cluster.plan', 'agents') }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  become: true
  tasks:
    - name: Recall the moved services, and wait for them
      ansible.builtin.include_role:
        name: aurora.cluster.mesos_slave
        tasks_from: _recall_services
      vars:
        __mesos_slave_due: "{{ query('aurora.cluster.plan', 'renewed_agents') }}"

- name: Drain and re-register the Mesos agents (canary first, then in batches)
  hosts: "{{ query('aurora.cluster.plan', 'renewals') }}"
  serial: "{{ query('aurora.cluster.plan', 'renewal_batches') }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  become: true
  vars: {_run_rollout: in_order}
  pre_tasks:
    - name: Check the earlier batches
      ansible.builtin.import_tasks: ../../roles/_common/tasks/rollout/check_batches.yml

    - name: Drain the agent and discard its registration
      ansible.builtin.include_role:
        name: aurora.cluster.mesos_slave
        tasks_from: leave
      vars:
        __mesos_slave_planned: true
        __mesos_slave_rolling: true
  roles: [aurora.cluster.mesos_slave]
  post_tasks:
    - name: Wait for the moved services
      ansible.builtin.include_role:
        name: aurora.cluster.mesos_slave
        tasks_from: _wait_for_services
      vars:
        __mesos_slave_former_names: "{{ __mesos_slave_drained.agents }}"

    - name: Forget the moved services
      ansible.builtin.include_role:
        name: aurora.cluster.mesos_slave
        tasks_from: _forget_services

# The machine with the note may have been back before the rest of its batch.
- name: Forget the services that an unfinished run had moved
  hosts: "{{ query('aurora.cluster.plan', 'noting_agents') }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  become: true
  tasks:
    - name: Forget the recalled services
      ansible.builtin.include_role:
        name: aurora.cluster.mesos_slave
        tasks_from: _forget_services
