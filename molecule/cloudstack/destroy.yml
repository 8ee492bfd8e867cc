---
- name: A cloud
  ansible.builtin.import_playbook: double.yml

- name: Remove the machines through the API
  ansible.builtin.import_playbook: ../../playbooks/destroy.yml
  vars:
    instances_cloudstack_confirm: mol-cloudstack

- name: Nothing is left
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
  tasks:
    - name: See what the cloud still has
      ansible.builtin.slurp:
        src: "{{ double_directory }}/state.json"
      register: __state

    - name: Stop here if the user would go on paying for anything that a user can remove
      ansible.builtin.assert:
        that:
          - rows.machine | default([]) | rejectattr('project', 'defined') | rejectattr('state', 'eq', 'Destroyed') | length == 0
          - rows.instancegroup | default([]) | rejectattr('project', 'defined') | length == 0
          - rows.keypair | default([]) | rejectattr('project', 'defined') | length == 0
          - rows.publicipaddress | default([]) | length == 0
          - rows.portforwardingrule | default([]) | length == 0
          - rows.firewallrule | default([]) | length == 0
          - rows.egressrule | default([]) | length == 0
          - rows.securitygroup | map(attribute='name') | unique == ['default']
        quiet: true
      vars:
        rows: "{{ (__state.content | b64decode | from_json).rows }}"

    - name: End the cloud
      aurora.cluster.local_processes:
        processes:
          - {name: "{{ double_set }}-api", directory: "{{ double_directory }}"}
        state: stopped

    - name: Remove its bridge and its directory
      ansible.builtin.include_role:
        name: aurora.cluster.instances_local
        tasks_from: absent
      vars:
        instances_local_cluster: "{{ double_set }}"
