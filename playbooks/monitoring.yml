---
# Prometheus for every daemon and machine of the cluster, with alerts and graphs: on the machine in the group cluster_monitoring, or else on the first
# one in devtools. aurora.cluster.site keeps it up to date from then on.
- name: Select the monitoring machine
  hosts: "{{ 'localhost,all' | aurora.cluster._with_whole_values }}"
  gather_facts: false
  strategy: ansible.builtin.linear # another one does not add hosts
  any_errors_fatal: true
  tasks:
    - name: Fail if no machine is available for monitoring
      ansible.builtin.fail:
        msg: >-
          Nothing has been changed. No machine is available for monitoring: the cluster_monitoring and devtools groups are both empty. Add a host to
          cluster_monitoring (a child group of aurora_cluster).
      when: __machines | length == 0
      run_once: true

    - name: Default to the first devtools machine
      ansible.builtin.add_host:
        name: "{{ __machines[0] }}"
        groups: [cluster_monitoring]
      changed_when: false
      when: groups['cluster_monitoring'] | default([]) | length == 0
  vars:
    __machines: "{{ groups['cluster_monitoring'] | default([]) + groups['devtools'] | default([]) }}"

- name: Wait for the cluster lock, on request
  ansible.builtin.import_playbook: plays/await_lock.yml

- name: Find how the running cluster is secured
  ansible.builtin.import_playbook: plays/hold_back.yml
  vars: {_run_deploys: true}

- name: Check the inventory and the machines
  ansible.builtin.import_playbook: plays/preflight.yml

- name: Gather facts about the monitoring services
  ansible.builtin.import_playbook: plays/plan.yml
  vars:
    _run_writes_hosts: true
    _run_components: [cluster_monitoring]

- name: Write the hosts files
  ansible.builtin.import_playbook: hosts.yml
  vars: {_run_compared: true}

- name: Deploy monitoring
  ansible.builtin.import_playbook: plays/deploy_monitoring.yml
  vars:
    _run_all_exporters: true

- name: Finish the run
  ansible.builtin.import_playbook: verify.yml
  vars:
    _run_components: [cluster_monitoring]

- name: Test the receiver of alerts
  hosts: "{{ query('aurora.cluster.plan', 'testing_alerts') }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  become: true
  tasks:
    - name: Test the receiver of alerts
      ansible.builtin.include_role:
        name: aurora.cluster.cluster_monitoring
        tasks_from: _test_alert
        rolespec_validate: false
