---
- name: Check the options
  ansible.builtin.import_playbook: plays/check_options.yml

- name: Check that --limit is not used
  ansible.builtin.import_playbook: plays/require_no_limit.yml
  vars:
    _run_why: All machines in the inventory are created together.

- name: Create the machines
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
  tasks:
    - name: Check that a provider is set
      ansible.builtin.import_tasks: plays/tasks/provider.yml

    - name: Create the machines using the configured provider
      ansible.builtin.include_role:
        name: aurora.cluster.instances_{{ aurora_cluster_provider }}

- name: Wait for cloud machines to boot
  hosts: aurora_cluster
  gather_facts: false
  tasks:
    - name: Wait until the machine is reachable
      ansible.builtin.wait_for_connection:
        timeout: 300
      when: aurora_cluster_provider != 'local'

    - name: Wait until cloud-init has finished
      ansible.builtin.raw: if command -v cloud-init >/dev/null; then cloud-init status --wait; fi
      register: __cloud_init
      changed_when: false
      failed_when: __cloud_init.rc not in [0, 2] # 2: it has done its work, with warnings
      when: aurora_cluster_provider != 'local' and not ansible_check_mode
