---
# Both plays end with all the problems they found in one message, before anything is changed.
- name: Check the inventory
  # localhost keeps an empty inventory from passing unseen, and all lets the play run under --limit too,
  # which would leave out localhost. The checks always look at the whole inventory.
  hosts: "{{ 'localhost,all' | aurora.cluster._with_whole_values | aurora.cluster.preloaded }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  tags: [always, preflight, preflight_inventory]
  tasks:
    - name: Check the inventory
      block:
        - name: Check groups, names, addresses, variables and packages
          ansible.builtin.fail:
            msg: |-
              Nothing has been changed. The inventory is invalid ({{ ansible_inventory_sources | default([]) | join(', ') }}):
              {% for problem in _run_problems %}
              - {{ problem }}
              {% endfor %}
          vars:
            _run_problems: "{{ hostvars | aurora.cluster.cluster_problems(groups) }}"
          when: _run_problems | length > 0
          run_once: true
      always:
        - name: Release the lock after a failure
          ansible.builtin.include_tasks: tasks/release_lock.yml
          when: ansible_play_batch | length == 0
          run_once: true

- name: Download the Aurora scheduler release
  ansible.builtin.import_playbook: download_scheduler.yml

- name: Check the machines
  hosts: aurora_cluster
  gather_facts: false
  become: true
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  tags: [always, preflight, preflight_machines]
  tasks:
    - name: Check the machines
      block:
        - name: Generate the hosts file entries
          ansible.builtin.import_role:
            name: aurora.cluster.hosts
            tasks_from: _entries
            rolespec_validate: false

        # The facts that a run without changes needs, in one task for each machine.
        - name: Gather facts from all machines
          aurora.cluster.machine_info:
            preflight: true
          register: _common_machine

        - name: Check machines, operating systems, proxies, memory, disks, addresses, ports and cgroups
          aurora.cluster.preflight: {step: machines}
          run_once: true

        - name: Report what was checked
          ansible.builtin.debug:
            msg: "Checked the inventory and its machines ({{ ansible_play_hosts | length }}): no problems found."
          run_once: true
      always:
        - name: Release the lock after a failure
          ansible.builtin.include_tasks: tasks/release_lock.yml
          when: ansible_play_batch | length == 0
          run_once: true
