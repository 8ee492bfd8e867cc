---
- name: Allow access only from cluster machines and administrators
  # With `_run_compared`, no play has changed a firewall since preflight.
  hosts: "{{ query('aurora.cluster.plan', 'outdated_firewalls', _run_compared is defined) }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  become: true
  tasks:
    - name: Find how the running cluster is secured, unless this run has
      ansible.builtin.include_tasks: tasks/hold_back.yml
      when: __aurora_cluster_survey is undefined and __aurora_cluster_locks is undefined and hosts_state | default('present') != 'absent'
      run_once: true

    - name: Configure the firewall
      ansible.builtin.include_role:
        name: aurora.cluster.firewall
      vars: {_run_knows_level: true}
      when: hosts_state | default('present') != 'absent' # the daemons may still run, so their rules stay
