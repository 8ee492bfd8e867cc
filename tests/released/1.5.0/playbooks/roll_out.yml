# From docs/job-reference.md
---
- name: Roll out a service
  hosts: devtools
  gather_facts: false
  tasks:
    - name: Update the job
      aurora.cluster.aurora_job:
        key: example/www-data/prod/api
        content: "{{ lookup('ansible.builtin.file', 'api.aurora') }}"
        directories: [app] # for Unpack("app")
        bind: {version: "1.1"}
        state: updated
        pending_timeout: 120
