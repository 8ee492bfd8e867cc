---
# This provisioning finishes the failed ones of create.yml. The second run shows that it then changes nothing.
- name: The machines
  ansible.builtin.import_playbook: ../../playbooks/provision.yml

- name: The cluster
  ansible.builtin.import_playbook: ../../site.yml

- name: A job
  ansible.builtin.import_playbook: ../../playbooks/hello_world.yml
