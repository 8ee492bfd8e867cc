---
- name: Report the playbook's new name
  ansible.builtin.import_playbook: _former.yml
  vars:
    former: unlimited

- name: Import the playbook
  ansible.builtin.import_playbook: _unlimited.yml
