---
# Changes no machine. Creates and renews the secrets that the inventory needs, so that they can be in git before a deployment.
- name: Check that --limit is not used
  ansible.builtin.import_playbook: plays/require_all_hosts.yml
  vars:
    _run_why: Any machine may show that the cluster already has secrets.

- name: Write no secrets before the checks
  ansible.builtin.import_playbook: plays/begin_reading.yml

- name: Create and renew the secrets
  hosts: aurora_cluster
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  tasks:
    - name: Check the inventory and the existing secrets
      aurora.cluster.preflight: {step: secrets}
      run_once: true

    # A machine that does not answer is no error here.
    - name: Ask which secrets the machine has
      aurora.cluster.machine_info:
        names: ["{{ inventory_hostname }}"]
        passwords: "{{ 'secrets_rotate' | aurora.cluster._read | length > 0 }}"
      register: _common_machine
      become: true

    - name: Write the secrets
      aurora.cluster.secrets_directory: {step: create}
      run_once: true

- name: Finish the run
  ansible.builtin.import_playbook: plays/end_reading.yml
