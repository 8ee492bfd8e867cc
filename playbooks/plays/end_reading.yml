---
# A deployment may follow in the same command.
- name: End a run that writes no secrets
  hosts: localhost,all
  gather_facts: false
  strategy: ansible.builtin.linear
  tags: [always]
  tasks:
    - name: Drop the stand-ins
      aurora.cluster.secrets_directory: {step: end_reading}
      run_once: true
