---
# Ansible would take the home from /etc/passwd, where the user nobody has none.
ansible_remote_tmp: "{{ lookup('ansible.builtin.env', 'HOME') }}/.ansible/tmp"
