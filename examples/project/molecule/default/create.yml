---
- name: Create the container
  ansible.builtin.import_playbook: aurora.cluster.provision
