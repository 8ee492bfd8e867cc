---
- name: Create the machines
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
  tasks:
    - name: Create the machines of inventory_machines.yml
      ansible.builtin.command:
        argv: [ansible-playbook, "--inventory={{ playbook_dir }}/inventory_machines.yml", aurora.cluster.provision]
      changed_when: true
