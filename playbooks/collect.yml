---
# Changes nothing on the machines. Writes one archive on the controller, for a person who helps from afar.
- name: Write no secrets
  ansible.builtin.import_playbook: plays/begin_reading.yml

- name: Check that the inventory has machines
  ansible.builtin.import_playbook: plays/require_hosts.yml

- name: Query every machine
  ansible.builtin.import_playbook: plays/gather_status.yml
  vars:
    _run_timeout: "{{ 'status_timeout' | aurora.cluster._read }}"

- name: Collect reports from every machine
  hosts: aurora_cluster
  gather_facts: false
  strategy: ansible.builtin.linear
  become: true
  ignore_unreachable: true
  vars:
    _run_timeout: "{{ 'status_timeout' | aurora.cluster._read }}"
  tasks:
    - name: Skip unreachable machines
      ansible.builtin.meta: end_host
      when: _common_machine | aurora.cluster._is_unreachable

    - name: Generate the archive name
      ansible.builtin.set_fact:
        __aurora_cluster_report: "{{ 'collect_directory' | aurora.cluster._read | expanduser | realpath
          }}/{{ groups | aurora.cluster.cluster_name(hostvars) }}-{{ now(utc=true, fmt='%Y%m%dT%H%M%SZ') }}"
      run_once: true

    - name: Ask the machine
      timeout: "{{ _run_timeout }}"
      block:
        - name: Archive the machine's report
          aurora.cluster.machine_report:
            since: "{{ collect_since | default('-1h') }}"
            until: "{{ collect_until | default('now') }}"
          register: __report

        - name: Fetch and remove the machine's report
          when: not ansible_check_mode
          block:
            - name: Create a directory for the machines' reports
              ansible.builtin.file:
                path: "{{ item.path }}"
                state: directory
                mode: "{{ item.mode | default(omit) }}"
              loop: # others may use the directory above, or a parent that is created for it
                - path: "{{ __aurora_cluster_report | dirname }}"
                - {path: "{{ __aurora_cluster_report }}", mode: "0700"}
              loop_control: {label: "{{ item.path }}"}
              changed_when: false # it soon makes way for the archive
              delegate_to: localhost
              vars: &controller
                ansible_connection: local
                ansible_python_interpreter: "{{ ansible_playbook_python }}"
                ansible_become: false
              become: false
              run_once: true

            - name: Fetch the machine's report
              ansible.builtin.fetch:
                src: "{{ __report.path }}"
                dest: "{{ __aurora_cluster_report }}/{{ inventory_hostname }}.tar.gz"
                flat: true
              changed_when: false
              register: __fetched
          always:
            - name: Remove the report from the machine
              ansible.builtin.file:
                path: "{{ __report.path }}"
                state: absent
              changed_when: false
              when: __fetched.timedout is not defined
      rescue:
        - name: Continue without a machine that does not answer
          ansible.builtin.include_tasks: plays/tasks/no_answer.yml

    - name: Skip machines that do not answer
      ansible.builtin.meta: end_host
      when: _common_machine | aurora.cluster._is_unreachable

    - name: List the znodes
      aurora.cluster.zookeeper_nodes:
        servers: "{{ groups['zookeeper'] | aurora.cluster.zk_endpoints(hostvars) }}"
      register: __nodes
      run_once: true
      timeout: "{{ _run_timeout }}"
      ignore_errors: true # the next task decides
      when: groups['zookeeper'] | default([]) | length > 0

    - name: Continue without a machine that does not answer
      ansible.builtin.import_tasks: plays/tasks/no_answer.yml
      delegate_to: "{{ inventory_hostname }}" # or run_once would record it for all machines
      delegate_facts: true
      run_once: true
      vars:
        _run_answer: "{{ __nodes }}"

    - name: Combine the reports into one archive
      aurora.cluster.cluster_report:
        directory: "{{ __aurora_cluster_report }}"
        texts:
          status.txt: "{{ (__status.text + [''] + __status.problems) | join('\n') }}"
          plan.txt: "{{ __status.plan | join('\n') }}"
          zookeeper.txt: "{{ ([__nodes.problem] + __nodes.nodes if 'nodes' in __nodes
            else [__nodes.msg | default('The inventory has no ZooKeeper servers.')]) | select | join('\n') }}"
      vars:
        <<: *controller
        __status: "{{ __aurora_cluster_status }}"
      register: __written
      delegate_to: localhost
      become: false
      run_once: true

    - name: Show the archive path
      ansible.builtin.debug:
        msg: "Wrote {{ __written.path }}"
      run_once: true

- name: Report what is missing from the archive
  hosts: localhost,all
  gather_facts: false
  tasks:
    - name: Report unreachable machines
      ansible.builtin.fail:
        msg: "The archive is incomplete: {{ __silent | join(', ') }} could not be reached, or did not answer within status_timeout."
      vars:
        __silent: "{{ hostvars | aurora.cluster._unreachable_hosts }}"
      when: __silent | length > 0
      run_once: true

- name: Let later plays write secrets
  ansible.builtin.import_playbook: plays/end_reading.yml
