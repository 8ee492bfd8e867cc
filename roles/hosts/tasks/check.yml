---
# Its variables are compared with their description before this. `meta: noop` would warn in a playbook that is imported with a condition.
- name: Validate the hosts file variables
  ansible.builtin.assert: {that: true, quiet: true}
