---
- name: Deploy as the operator does
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
    project: "{{ instances_local_directory }}/project"
  tasks:
    - name: Deploy the cluster and its first jobs, and write the member's settings
      ansible.builtin.command:
        cmd: "{{ ansible_playbook_python }} -m ansible playbook {{ item }}" # not the stand-in of run_ansible.py
        chdir: "{{ project }}"
      environment:
        ANSIBLE_CONFIG: "{{ project }}/ansible.cfg"
        ANSIBLE_COLLECTIONS_PATH: "{{ project }}/collections"
        ANSIBLE_LOG_PATH: "{{ project }}/converge.log"
      loop:
        - aurora.cluster.site aurora.cluster.hello_world
        - aurora.cluster.client_settings -e client_settings_login=ann
      changed_when: true

- name: Give the member an account
  hosts: devtools
  gather_facts: false
  tasks:
    - name: Add the user, with the example
      ansible.builtin.shell: |
        set -e
        useradd --create-home --shell /bin/bash ann
        cp --recursive /root/examples /home/ann
        chown --recursive ann: /home/ann
      args:
        creates: /home/ann/examples

    - name: Hand over the settings
      ansible.builtin.copy:
        src: "{{ instances_local_directory }}/project/client-settings/ann/"
        dest: /home/ann/.aurora/clusters.d/
        owner: ann
        mode: "0600"
        directory_mode: "0700"
