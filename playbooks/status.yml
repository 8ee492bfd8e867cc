---
# Changes nothing. Ends with an error unless the daemons serve. Work that suffers is shown, and is an error only on request.
- name: Delete the result of an earlier run
  hosts: "{{ 'localhost,all' | aurora.cluster._with_whole_values }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  tags: [always]
  tasks:
    - name: Delete the result of an earlier run
      aurora.cluster.status_info:
        step: begin
        file: "{{ 'status_file' | aurora.cluster._read }}"
      when: "'status_file' | aurora.cluster._read is truthy"
      run_once: true

- name: Write no secrets
  ansible.builtin.import_playbook: plays/begin_reading.yml

- name: Check that the inventory has machines
  ansible.builtin.import_playbook: plays/require_hosts.yml

- name: Query every machine
  ansible.builtin.import_playbook: plays/gather_status.yml
  vars:
    _run_timeout: "{{ 'status_timeout' | aurora.cluster._read }}"

- name: Show the status
  hosts: localhost,all
  gather_facts: false
  vars:
    __name: "{{ groups | aurora.cluster.cluster_name(hostvars) }}"
  tasks:
    - name: Show the status table
      aurora.cluster.show:
        lines: "{{ __aurora_cluster_status.text }}"
      run_once: true

    - name: Write the status file
      aurora.cluster.status_info:
        step: write
        file: "{{ 'status_file' | aurora.cluster._read }}"
      when: "'status_file' | aurora.cluster._read is truthy"
      run_once: true

    - name: Write the status page
      ansible.builtin.template:
        src: plays/templates/status.html.j2
        dest: "{{ 'status_page' | aurora.cluster._read | expanduser | realpath }}" # a module would read a relative path from the playbook's directory
        mode: "0644"
      delegate_to: localhost
      vars:
        ansible_connection: local
        ansible_python_interpreter: "{{ ansible_playbook_python }}"
        ansible_become: false
      become: false
      run_once: true
      when: "'status_page' | aurora.cluster._read is not none"

    # The table above begins with all of them.
    - name: Fail unless the cluster is healthy
      ansible.builtin.fail:
        msg: "{{ __aurora_cluster_status.headline }}: {{ __problems | first }}{{ __more if __problems | length > 1 else '' }}"
      vars:
        __more: " (and {{ __problems | length - 1 }} more, see above)"
        __problems: "{{ __aurora_cluster_status.problems }}"
      when: __problems | length > 0
      run_once: true

    # A gate must not open for work that could not be checked.
    - name: Fail if the work suffers
      ansible.builtin.fail:
        msg: "{{ __aurora_cluster_status.headline }}: {{ __signs | first }}. Failing because status_fail_on_symptoms is set."
      vars:
        __signs: "{{ __aurora_cluster_status.symptoms | map(attribute='text') + __aurora_cluster_status.unchecked }}"
      when:
        - "'status_fail_on_symptoms' | aurora.cluster._read"
        - __signs | length > 0
      run_once: true

    - name: Check the nightly backup
      when: "'status_check_backup' | aurora.cluster._read"
      run_once: true
      block:
        - name: Fail if the nightly backup has a problem
          ansible.builtin.fail:
            msg: "The daemons of {{ __name }} serve, but its scheduled backup has a problem: {{ __aurora_cluster_status.backup_problem }}"
          when: __aurora_cluster_status.backup_problem | length > 0

        - name: Report that this computer has no backup timer
          aurora.cluster.show:
            lines: ["status_check_backup has checked nothing, because this computer has no backup timer for {{ __name }}."]
          when: "'Backup timer' not in dict(__aurora_cluster_status.facts)"

- name: Let later plays write secrets
  ansible.builtin.import_playbook: plays/end_reading.yml
