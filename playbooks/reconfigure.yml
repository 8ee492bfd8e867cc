---
# Deploys what Mesos does not let an agent change: attributes, resources, name, port, work directory. Each such agent is drained and becomes a
# new one, a canary first, then batches (mesos_slave_serial).
- name: Check that the inventory has Mesos masters
  ansible.builtin.import_playbook: plays/require_masters.yml

- name: Find how the running cluster is secured
  ansible.builtin.import_playbook: plays/hold_back.yml
  vars: {_run_deploys: true}

- name: Check the inventory and the machines
  ansible.builtin.import_playbook: plays/preflight.yml

- name: Gather facts about the Mesos agents
  ansible.builtin.import_playbook: plays/plan.yml
  vars:
    _run_writes_hosts: true
    _run_components: [mesos_slave]
    _run_operation: reconfigure

- name: Plan the drains
  hosts: "{{ query('aurora.cluster.plan', 'lock_holders', '__aurora_cluster_plan') }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  become: true
  tasks:
    - name: Check what the drains mean for the jobs
      ansible.builtin.include_tasks: plays/tasks/plan_drains.yml
      vars:
        __renewed: "{{ __aurora_cluster_plan.rows | selectattr('turn', 'equalto', 'renew') | map(attribute='host') }}"
        mesos_slave_drain_agents: "{{ __renewed | aurora.cluster.agent_names(hostvars) }}"
      when: __renewed | length > 0

# An agent's name may be what changes.
- name: Write the hosts files
  ansible.builtin.import_playbook: hosts.yml
  vars: {_run_compared: true}

- name: Deploy the Mesos agents
  ansible.builtin.import_playbook: plays/deploy_agents.yml

- name: Drain and re-register the Mesos agents
  ansible.builtin.import_playbook: plays/renew_agents.yml

- name: Check the Mesos agents
  ansible.builtin.import_playbook: verify.yml
  vars:
    _run_components: [mesos_slave]
