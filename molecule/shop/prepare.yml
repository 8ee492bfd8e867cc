---
- name: Give the operator a project with the installed archive
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
    checkout: "{{ playbook_dir }}/../.."
    project: "{{ instances_local_directory }}/project" # destroy removes it
  tasks:
    - name: Install the archive, and copy the inventory
      ansible.builtin.shell: |
        set -e
        cp --recursive --no-target-directory molecule/shop/project {{ project }}
        cp molecule/shop/inventory.yml {{ project }}
        ln -sfn "$PWD/.cache/packages" {{ project }}/packages
        ln -sfn "$PWD/.cache/builds/mol-shop" {{ project }}/builds
        tools/build.py {{ project }}
        ansible-galaxy collection install --offline --force {{ project }}/aurora-cluster-*.tar.gz
      args:
        chdir: "{{ checkout }}"
      environment:
        ANSIBLE_COLLECTIONS_PATH: "{{ project }}/collections"
      changed_when: true

    - name: Add the shop's variables, with a member and a password for PostgreSQL
      ansible.builtin.copy:
        content: "{{ lookup('ansible.builtin.file', checkout ~ '/examples/shop/shop.yml') | from_yaml | combine(more, recursive=true) | to_yaml }}"
        dest: "{{ project }}/group_vars/all/shop.yml"
        mode: "0644"
      vars:
        more:
          aurora_cluster_job_roles:
            shop: {logins: [ann], secrets: {database: only-for-this-scenario}}
