---
# Writes nothing unless hosts_manage_controller is set. With -e hosts_state=absent the names go again, whatever it is set to.
- name: Update the hosts file on the controller
  hosts: "{{ 'localhost' | aurora.cluster._with_whole_values }}"
  connection: local
  gather_facts: false
  become: true
  strategy: ansible.builtin.linear
  vars:
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
  tasks:
    - name: Write the controller's hosts file
      ansible.builtin.import_role:
        name: aurora.cluster.hosts
        tasks_from: controller
