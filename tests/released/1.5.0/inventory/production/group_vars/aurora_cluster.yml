# From inventory/production/group_vars/aurora_cluster.yml
---
# How Ansible reaches the machines. A user other than root needs sudo.
# These are not in group_vars/all, which also holds for the controller, where nothing needs root.
ansible_user: admin
ansible_become: true
ansible_python_interpreter: /usr/bin/python3
