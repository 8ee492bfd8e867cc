---
- name: Deploy as a user does
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
  environment:
    PYTHONPATH: "{{ playbook_dir }}/../../tests/support"
  tasks:
    - name: Install Ansible and the archive, and write the inventory
      ansible.builtin.command:
        argv: ["{{ ansible_playbook_python }}", "{{ playbook_dir }}/operator_home.py", install]
      changed_when: true

    - name: Deploy the cluster and its first jobs in one command
      ansible.builtin.command:
        argv: ["{{ ansible_playbook_python }}", "{{ playbook_dir }}/operator_home.py", play, aurora.cluster.site, aurora.cluster.hello_world]
      changed_when: true
