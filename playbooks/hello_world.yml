---
- name: Write no secrets
  ansible.builtin.import_playbook: plays/begin_reading.yml

- name: Check that the inventory has machines
  ansible.builtin.import_playbook: plays/require_hosts.yml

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

- name: Find how the running cluster is secured
  ansible.builtin.import_playbook: plays/hold_back.yml

- name: Run Hello World
  hosts: devtools[0]
  gather_facts: false
  become: true # the logins for the daemons of a secured cluster are root's
  vars:
    __cluster: "{{ hostvars | aurora.cluster._scheduler_cluster_name(groups) }}"
    __job: "{{ __cluster }}/www-data/prod/hello"
    __timeout: "{{ 'hello_world_timeout' | aurora.cluster._read }}"
    __task: "{{ __hello.tasks | first }}"
    __pages: "{{ groups | aurora.cluster.interfaces(hostvars) }}"
    __page: "{{ __pages | select('match', 'Aurora') | first | split | last }}/www-data/prod/hello"
    __agent_port: "{{ (hostvars[__task.host] if __task.host in hostvars else {}).mesos_slave_port | default(5051) }}"
    __output: "{{ __slave.json.frameworks | map(attribute='executors') | flatten | selectattr('id', 'equalto', 'thermos-' ~ __task.id)
      | map(attribute='directory') | first }}/sandbox/.logs/hello/0/stdout"
  tasks:
    - name: Check the controller's secrets
      ansible.builtin.include_role:
        name: aurora.cluster._common
        tasks_from: security/check_secrets
      tags: [always]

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
              register: __slave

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
              {% if __hello.tasks | default([]) | length > 0 %}The job is running on {{ __task.host }}, but its output could not be read: {% endif -%}
              {{ ansible_failed_result.msg | default('no output') }}.
              A task that stays PENDING usually needs more CPU, memory or disk than any agent has available. See {{ __page }} for the pending reason, or
              run `aurora job status {{ __job }}` on {{ inventory_hostname }} for the task's events. Then run this playbook again.
              On slow machines, raise hello_world_timeout.

    # The user edits the examples, so an existing file stays.
    - name: Find root's home directory, and the examples that are missing there
      ansible.builtin.command:
        argv: "{{ ['sh', '-c', __script, 'sh'] + 'examples/shop' | aurora.cluster._list_examples }}"
        expand_argument_vars: false
      vars:
        __script: cd ~root && pwd && for name; do [ -e "$name" ] || [ -L "$name" ] || echo "$name"; done
      register: __examples
      check_mode: false
      changed_when: false

    - name: Copy the examples to root's home directory
      aurora.cluster.component_files:
        files: "{{ __examples.stdout_lines[1:] | aurora.cluster._read_examples(__examples.stdout_lines[0]) | aurora.cluster.packed }}"
      when: __examples.stdout_lines | length > 1

    - name: Start hello_web and send requests through the balancer
      when: __route | length > 0
      vars:
        __route: "{{ hostvars | aurora.cluster._routes(groups) | selectattr('job', 'equalto', 'www-data/prod/hello_web') | first | default({}) }}"
        __instances: "{{ [2, groups['mesos_slave'] | default([]) | length] | min or 2 }}"
        __example: "{{ lookup('ansible.builtin.file', 'hello_web.aurora', rstrip=false) }}"
      block:
        - name: Launch hello_web and wait until the job is running
          aurora.cluster.aurora_job:
            key: "{{ __cluster }}/{{ __route.job }}"
            content: >-
              {{ __example | replace('instances=2', 'instances=' ~ __instances) | replace("cluster='example'", "cluster='" ~ __cluster ~ "'") }}
            timeout: "{{ __timeout }}"
          register: __web

        - name: Wait until the balancer sends requests to each instance
          aurora.cluster.route_info:
            routes: ["{{ __route }}"]
            members: "{{ groups | aurora.cluster.cluster_members(hostvars) }}"
          register: __routed
          until: __routed.healthy[__route.name] | default([]) | length >= __web.tasks | length
          retries: "{{ __timeout }}"
          delay: 1
          failed_when: false # the next task says why
          when: not ansible_check_mode

        - name: Fail if the balancer does not reach hello_web
          ansible.builtin.fail:
            msg: >-
              {{ __route.job }} is running, but the route {{ __route.name }} has {{ __routed.healthy[__route.name] | default([]) | length }} of its
              {{ __web.tasks | length }} instances. {{ __routed.errors | default([__routed.msg | default('')]) | join('; ') }} Run aurora.cluster.site, and
              read the log on the balancer: journalctl -u cluster-balancer-watcher
          when: not ansible_check_mode and __routed.healthy[__route.name] | default([]) | length < __web.tasks | length

        - name: Show the address of hello_web
          aurora.cluster.show:
            lines:
              - "{{ __cluster }}/{{ __route.job }} answers from {{ __web.tasks | length }} instance{{ 's' if __web.tasks | length > 1 else '' }} at
                {{ (hostvars | aurora.cluster._describe_routes(groups, __routed.healthy))[__route.name].address }}"
          when: not ansible_check_mode

- name: Let later plays write secrets
  ansible.builtin.import_playbook: plays/end_reading.yml
