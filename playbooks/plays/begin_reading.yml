---
# Imported first by a playbook that deploys no secret. Until end_reading.yml, the lookups return stand-ins for the secrets that they would write.
- name: Begin a run that writes no secrets
  hosts: "{{ 'localhost,all' | aurora.cluster._with_whole_values }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  tags: [always]
  tasks:
    - name: Use stand-ins for missing secrets
      aurora.cluster.secrets_directory: {step: begin_reading}
      run_once: true
