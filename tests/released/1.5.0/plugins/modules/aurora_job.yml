# From plugins/modules/aurora_job.py
---
- name: Launch Hello World
  aurora.cluster.aurora_job:
    key: example/www-data/prod/hello
    file: /etc/aurora/jobs/hello_world.aurora

- name: Roll out another version, and wait up to 20 minutes for it
  aurora.cluster.aurora_job:
    key: example/www-data/prod/shop
    file: /etc/aurora/jobs/shop.aurora
    bind:
      version: 1.4.2
    state: updated
    timeout: 1200

- name: Run a job that is declared in the playbook
  aurora.cluster.aurora_job:
    key: example/www-data/test/greeting
    content: |
      jobs = [
        Service(
          cluster='example', role='www-data', environment='test', name='greeting', instances=2,
          task=SimpleTask('greeting', 'while true; do echo "{{ '{{greeting}}' }}"; sleep 10; done'),
        )
      ]
    bind:
      greeting: hello
  register: job

- name: Show where the job's tasks run
  ansible.builtin.debug:
    msg: "{{ job.tasks | map(attribute='host') | unique }}"

- name: Kill the job
  aurora.cluster.aurora_job:
    key: example/www-data/test/greeting
    state: absent
