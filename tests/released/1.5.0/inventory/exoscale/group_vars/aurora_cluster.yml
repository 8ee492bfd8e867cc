# From inventory/exoscale/group_vars/aurora_cluster.yml
---
# The user is the template's own, as the inventory plugin says, and yours where the template tells none. `compose` in
# exoscale.yml names another. The roles become root.
ansible_ssh_private_key_file: "{{ instances_exoscale_public_key_file | regex_replace('\\.pub$', '') }}"
# The host key that a machine shows when it is new is kept; a machine that shows another one later is refused.
ansible_ssh_common_args: >-
  -o UserKnownHostsFile={{ instances_exoscale_known_hosts }} -o GlobalKnownHostsFile=/dev/null
  -o StrictHostKeyChecking=accept-new -o IdentitiesOnly=yes
ansible_become: "{{ ansible_user | default('') != 'root' }}"
ansible_python_interpreter: /usr/bin/python3
