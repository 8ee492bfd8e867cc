---
# In a user's own play, neither preflight nor the plan has run. Runs before a role's first change.
- name: Check the controller's secrets
  ansible.builtin.include_tasks: check_secrets.yml
  when: _common_witnesses is undefined

- name: "Check the variables and the data directories of {{ _common_about.title }}"
  aurora.cluster.component_files:
    role: "{{ _common_about.component }}"
    check_only: true
