---
# Ansible ignores a misspelt option, and the playbook would use the default.
- name: Check the names and values of the options
  aurora.cluster.preflight: {step: options}
  run_once: true
