---
- name: Check the options
  ansible.builtin.import_playbook: _options.yml

- name: Check for a devtools machine
  hosts: "{{ 'localhost' | aurora.cluster._with_whole_values }}"
  connection: local
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Fail if the devtools group is empty
      ansible.builtin.fail:
        msg: >-
          Hello World is launched from a devtools machine, but the devtools group is empty. Add a host to the group, run aurora.cluster.devtools, then run this
          playbook again.
      when: groups['devtools'] | default([]) | length == 0

- name: Run Hello World
  hosts: devtools[0]
  gather_facts: false
  become: true # the logins for the daemons of a secured cluster are root's
  vars:
    __cluster: "{{ groups['aurora_scheduler'] | default([]) | map('extract', hostvars, 'aurora_scheduler_cluster_name') | select('defined') | first
      | default(groups | aurora.cluster.cluster_name(hostvars)) }}"
    __job: "{{ __cluster }}/www-data/prod/hello"
    __timeout: "{{ 'hello_world_timeout' | aurora.cluster._read }}"
    __task: "{{ __hello.tasks | first }}"
    __pages: "{{ groups | aurora.cluster.interfaces(hostvars) }}"
    __page: "{{ __pages | select('match', 'Aurora') | first | split | last }}/www-data/prod/hello"
    __agent_port: "{{ (hostvars[__task.host] if __task.host in hostvars else {}).mesos_slave_port | default(5051) }}"
    __output: "{{ __agent.json.frameworks | map(attribute='executors') | flatten | selectattr('id', 'equalto', 'thermos-' ~ __task.id)
      | map(attribute='directory') | first }}/sandbox/.logs/hello/0/stdout"
  tasks:
    - name: Run Hello World and read its output
      block:
        - name: Launch the job and wait until it is running
          aurora.cluster.aurora_job:
            key: "{{ __job }}"
            content: "{{ lookup('ansible.builtin.file', 'hello_world.aurora', rstrip=false)
              | replace(\"cluster='example'\", \"cluster='\" ~ __cluster ~ \"'\") }}"
            timeout: "{{ __timeout }}"
          register: __hello

        - name: Read the job output
          when: not ansible_check_mode
          block:
            - name: Get the task's sandbox path from the agent
              aurora.cluster.cluster_request:
                host: "{{ __task.host }}"
                port: "{{ __agent_port }}"
                path: /state
              register: __agent

            - name: Read the task output
              aurora.cluster.cluster_request:
                host: "{{ __task.host }}"
                port: "{{ __agent_port }}"
                path: /files/read?offset=0&length=4096&path={{ __output | urlencode }}
              register: __printed # with status 404 while the process has not begun
              until: __printed.status == 200 and __printed.json.data | length > 0
              retries: "{{ __timeout }}"
              delay: 1

            - name: Show the output
              aurora.cluster.show:
                lines:
                  - "{{ __job }} is running on {{ __task.host }} and printed:"
                  - "{{ __printed.json.data.splitlines() | first }}"
                  - "View the job at {{ __page }}"
      rescue:
        - name: Report why Hello World failed
          ansible.builtin.fail:
            msg: >-
              {{ inventory_hostname }}: {{ __job }} printed no output.
              {{ ('The job is running on ' ~ __task.host ~ ', but its output could not be read: ' if __hello.tasks | default([]) | length > 0 else '')
              ~ ansible_failed_result.msg | default('no output') }}.
              A task that stays PENDING usually needs more CPU, memory or disk than any agent has available. See {{ __page }} for the pending reason, or
              run `aurora job status {{ __job }}` on {{ inventory_hostname }} for the task's events. Then run this playbook again.
              On slow machines, raise hello_world_timeout.
