---
# Imported by playbooks that report the state of the cluster. It continues without machines that do not answer.
# With `_run_timeout`, a machine that needs more seconds for a task is asked nothing more.
# With `_run_only_daemons`, the routes and the ACLs are left out.
- name: Find how the running cluster is secured
  ansible.builtin.import_playbook: hold_back.yml

- name: Query every machine
  hosts: "{{ 'aurora_cluster' | aurora.cluster._with_whole_values | aurora.cluster.preloaded }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  become: true
  ignore_unreachable: true
  vars: {_run_only_looks: true}
  tasks:
    - name: Skip machines that have not answered in time
      ansible.builtin.meta: end_host
      when: _common_machine.exceeded is defined

    - name: Ask the machine
      timeout: &limit "{{ _run_timeout | default(lookup('ansible.builtin.config', 'TASK_TIMEOUT')) }}" # a block cannot omit it
      block:
        - name: Gather facts about the machine and its components
          aurora.cluster.machine_info:
            preflight: true
            units: "{{ inventory_hostname | aurora.cluster.cluster_units(groups, hostvars) }}"
          register: _common_machine
      rescue: &no_answer
        - name: Continue without a machine that does not answer
          ansible.builtin.include_tasks: tasks/no_answer.yml

    - name: Skip machines that cannot run modules
      ansible.builtin.meta: end_host
      when: _common_machine.asked is not defined or _common_machine | aurora.cluster._is_unreachable

    # Without a rescue, which only the first machine would reach after run_once.
    - name: Ask one machine about all daemons
      delegate_to: &asker "{{ hostvars | aurora.cluster._asker(groups, ansible_play_hosts) }}"
      run_once: true
      timeout: *limit
      block:
        - name: Check the running cluster
          aurora.cluster.status_info:
            step: cluster
          register: __aurora_cluster_state
          ignore_errors: "{{ _run_timeout is defined }}"

        - name: Count the healthy instances of each route
          aurora.cluster.status_info:
            step: routes
          register: __aurora_cluster_routes
          ignore_errors: "{{ _run_timeout is defined }}"
          when: _run_only_daemons is undefined and __aurora_cluster_state is not failed

        - name: Continue without a machine that does not answer
          ansible.builtin.import_tasks: tasks/no_answer.yml
          delegate_facts: true
          vars:
            _run_answer: "{{ __aurora_cluster_state if __aurora_cluster_state is failed else __aurora_cluster_routes }}"
            _run_asked: *asker

- name: Detect the monitoring machine
  ansible.builtin.import_playbook: detect_monitoring.yml

- name: Gather facts about the other components
  hosts: "{{ query('aurora.cluster.plan', 'to_inspect', 'all' | aurora.cluster._components, only_reachable=true) }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  become: true
  vars: {_run_only_looks: true}
  tasks:
    # Ansible evaluates the keywords of an include in its main process, where each time would read all machines' variables.
    - name: Read the time limit once
      ansible.builtin.set_fact:
        __aurora_cluster_limit: *limit
      run_once: true

    - name: Ask the machine
      timeout: "{{ __aurora_cluster_limit }}"
      block:
        - name: Gather facts about the machine's components
          ansible.builtin.include_role:
            name: aurora.cluster.{{ __component }}
            tasks_from: look
            rolespec_validate: false
          loop: "{{ ([inventory_hostname] | aurora.cluster._unseen(hostvars, groups, 'all' | aurora.cluster._components)).get(inventory_hostname, []) }}"
          loop_control: {loop_var: __component}
      rescue: *no_answer

- name: Compare the ACLs in ZooKeeper
  hosts: "{{ query('aurora.cluster.plan', 'acls') if _run_only_daemons is undefined else 'all:!all' }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  become: true
  vars: {_run_only_looks: true}
  tasks:
    - name: Ask the machine
      timeout: *limit
      block:
        - name: Compare the ACLs
          ansible.builtin.import_tasks: tasks/znodes.yml
      rescue: *no_answer

- name: Examine the machines of an unhealthy cluster
  hosts: "{{ query('aurora.cluster.plan', 'to_examine') }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  become: true
  ignore_unreachable: true
  tasks:
    - name: Ask the machine
      timeout: *limit
      block:
        - name: Try the connections to the other machines, and read the daemons' last errors
          aurora.cluster.status_info:
            step: outage
          register: _common_outage
          failed_when: false # the status must still show the rest
      rescue: *no_answer

# On the controller, so that it also reports a cluster whose machines are all unreachable; under --limit on the first machine.
- name: Combine the results
  hosts: localhost,all
  gather_facts: false
  tasks:
    - name: Combine the results
      ansible.builtin.set_fact:
        __aurora_cluster_status: "{{ groups | aurora.cluster.cluster_status(hostvars, __backups) }}"
      vars:
        # Another role may have a variable of this name, with a value that only its own plays can resolve.
        __directory: "{{ 'backup_directory' | aurora.cluster._read | default('backups') | expanduser | realpath }}"
        __backups: "{{ __directory | aurora.cluster.cluster_backups(groups | aurora.cluster.cluster_name(hostvars)) }}"
      run_once: true
