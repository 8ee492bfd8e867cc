---
- name: Update the package lists
  aurora.cluster.deb_packages:
    packages: []
    update: true

- name: Rerun the checks on this computer
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/_check.yml"
