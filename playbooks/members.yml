---
- name: Report the playbook's new name
  ansible.builtin.import_playbook: _former.yml
  vars:
    former: members

- name: Import the playbook
  ansible.builtin.import_playbook: _members.yml
