---
# Its variables are compared with their description before this.
- name: Validate the hosts file variables
  ansible.builtin.meta: noop
