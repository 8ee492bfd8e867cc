---
# After plan.yml. The programs of new members are installed, on all machines in parallel. For a deployed member, or where another version is,
# they are only fetched: its daemon runs on, and the rollout installs them.
- name: Install software
  hosts: "{{ query('aurora.cluster.plan', 'lacking_programs') }}"
  gather_facts: false
  # Every machine continues with its next package without waiting for the others.
  strategy: ansible.builtin.free
  become: true
  tasks:
    - name: Install the programs
      block:
        - name: Install the component, or download it for a later upgrade
          ansible.builtin.include_role:
            name: "aurora.cluster.{{ __component }}"
            tasks_from: install
            rolespec_validate: false # preflight has
          vars:
            # The rollout installs nothing if the plan counts its programs as installed.
            _common_fetch_only: "{{ __component not in __aurora_cluster_plan.then_installed[inventory_hostname] | default([]) }}"
          loop: "{{ __aurora_cluster_plan.lacking[inventory_hostname] }}"
          loop_control:
            loop_var: __component
      always:
        - name: Release the lock after a failure
          ansible.builtin.include_tasks: tasks/release_lock.yml
          when: ansible_play_batch | length == 0

# The strategy above, and a play before this one, let the other machines go on when one fails; nothing may start on only the
# survivors. localhost is there when all have failed, and all because --limit would leave out localhost.
- name: Check that the installation succeeded on every machine
  hosts: "{{ 'all:!all' if query('aurora.cluster.plan', 'lacking_programs') == ['all:!all'] else 'localhost,all' }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  tasks:
    - name: Check the installation
      block:
        - name: Fail if the installation failed on any machine
          ansible.builtin.fail:
            msg: >-
              Installation failed on {{ __left_out | join(', ') }}; see the error above. Nothing was started or restarted. Fix the error and
              run the same command again.
          vars:
            __left_out: "{{ query('aurora.cluster.plan', 'lacking_programs') | difference(ansible_play_hosts) | sort }}"
          when: __left_out | length > 0
          run_once: true
      always:
        - name: Release the lock after a failure
          ansible.builtin.include_tasks: tasks/release_lock.yml
          when: ansible_play_batch | length == 0
          run_once: true

    - name: Record what was installed
      ansible.builtin.set_fact:
        __aurora_cluster_plan: "{{ __plan | combine({'installed': __plan.then_installed}) }}"
      vars:
        __plan: "{{ ansible_play_hosts | map('extract', hostvars, '__aurora_cluster_plan') | select('defined') | first }}" # not of localhost
      run_once: true
