---
# Makes the cluster's jobs what job files say: -e jobs_from=~/jobs, a directory, a file, or several. --check shows the plan.
- name: Check that the inventory has machines
  ansible.builtin.import_playbook: plays/require_hosts.yml

- name: Check for job files and a devtools machine
  hosts: localhost,all
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Fail if jobs_from is not set
      ansible.builtin.fail:
        msg: Nothing has been changed. jobs_from is not set. Specify a directory of job files, for example -e jobs_from=~/jobs.
      when: "'jobs_from' | aurora.cluster._read | length == 0"
      run_once: true

    - name: Fail if the devtools group is empty
      ansible.builtin.fail:
        msg: >-
          Nothing has been changed. Reading job files requires a devtools machine, but the devtools group is empty. Add a host to the group and run
          aurora.cluster.devtools.
      when: groups['devtools'] | default([]) | length == 0
      run_once: true

- name: Update the jobs
  hosts: devtools
  gather_facts: false
  strategy: ansible.builtin.linear
  become: true # the login for the schedulers of a secured cluster is root's
  vars:
    __scheduler: "{{ groups['aurora_scheduler'] | default([]) | first | default(inventory_hostname) }}"
    __cluster: "{{ devtools_cluster_name | default(hostvars | aurora.cluster._scheduler_cluster_name(groups)) }}"
  tasks:
    # Any machine with the clients will do; one that is dead is left out of what follows.
    - name: Find a reachable machine
      ansible.builtin.ping:

    - name: Compare the job files with the cluster and apply the differences
      aurora.cluster.aurora_jobs:
        src: "{{ 'jobs_from' | aurora.cluster._read }}"
        may_read: "{{ 'jobs_may_read' | aurora.cluster._read }}"
        cluster: "{{ __cluster }}"
        bind: "{{ 'jobs_bind' | aurora.cluster._read }}"
        environment: "{{ 'jobs_environment' | aurora.cluster._read }}"
        limits: # only these two: the other options may use the role's variables
          max_tasks_per_job: "{{ hostvars[__scheduler].aurora_scheduler_options.max_tasks_per_job | default(omit) }}"
          max_update_instance_failures: "{{ hostvars[__scheduler].aurora_scheduler_options.max_update_instance_failures | default(omit) }}"
        only: "{{ 'jobs_only' | aurora.cluster._read or [] }}"
        raise_quotas: "{{ 'jobs_raise_quotas' | aurora.cluster._read }}"
        remove: "{{ 'jobs_remove' | aurora.cluster._read }}"
        at_once: "{{ 'jobs_at_once' | aurora.cluster._read }}"
        keep_going: "{{ 'jobs_keep_going' | aurora.cluster._read }}"
        partly: "{{ 'jobs_partly' | aurora.cluster._read }}"
        pending_timeout: "{{ 'jobs_pending_timeout' | aurora.cluster._read }}"
        timeout: "{{ 'jobs_timeout' | aurora.cluster._read }}"
        plan_file: "{{ 'jobs_plan_file' | aurora.cluster._read or omit }}"
        user: "{{ 'jobs_user' | aurora.cluster._read }}"
      register: __got_jobs
      run_once: true

    - name: Fail if the jobs differ from the files
      ansible.builtin.fail:
        msg: aurora.cluster.jobs has pending changes; see the plan above. Failing because jobs_detailed_exitcode is set.
      when:
        - ansible_check_mode
        - "'jobs_detailed_exitcode' | aurora.cluster._read"
        - __got_jobs.differs
      run_once: true
