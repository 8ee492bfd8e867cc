# From inventory/cloudstack/group_vars/aurora_cluster.yml
---
# The user that the template lets your key in as. The roles become root.
ansible_user: root
ansible_ssh_private_key_file: "{{ instances_cloudstack_public_key_file | regex_replace('\\.pub$', '') }}"
# The host key that a machine shows when it is new is kept; a machine that shows another one later is refused.
ansible_ssh_common_args: >-
  -o UserKnownHostsFile={{ instances_cloudstack_known_hosts }} -o GlobalKnownHostsFile=/dev/null
  -o StrictHostKeyChecking=accept-new -o IdentitiesOnly=yes
ansible_become: "{{ ansible_user != 'root' }}"
ansible_python_interpreter: /usr/bin/python3
