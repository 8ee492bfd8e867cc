---
# Imported after the members were looked at, by playbooks that hold the lock on the cluster, with `_run_answering` where some machines may be silent.
# The directory gets its name when it is complete.
- name: Back up the cluster
  hosts: "{{ _run_answering | default('aurora_cluster') }}"
  gather_facts: false
  strategy: ansible.builtin.linear
  any_errors_fatal: true
  become: true
  vars:
    __part: "{{ __backup.path }}.part"
    __sources: "{{ __backup.sources }}"
  tasks:
    - name: Plan the backup
      aurora.cluster.cluster_backup:
        step: plan
        directory: "{{ 'backup_directory' | aurora.cluster._read }}"
        keep: "{{ 'backup_keep' | aurora.cluster._read }}"
      register: __backup
      run_once: true

    - name: Read the longest pause
      ansible.builtin.set_fact:
        __aurora_cluster_longest_pause: "{{ 'backup_pause_timeout' | aurora.cluster._read }}"
      run_once: true

    - name: Refuse a backup that cannot be taken
      ansible.builtin.include_tasks: tasks/refuse.yml
      vars:
        _run_refusals: "{{ __backup.refusals }}"
      when: _run_refusals | length > 0

    # Only the backup gets the mode, because others may use its parent directories.
    - name: Create the backup directory
      ansible.builtin.file:
        path: "{{ item.path }}"
        state: directory
        mode: "{{ item.mode | default(omit) }}"
      loop:
        - path: "{{ __part | dirname }}"
        - {path: "{{ __part }}", mode: "0700"}
      loop_control: {label: "{{ item.path }}"}
      register: __place
      failed_when: false # the next task says what to do about it
      delegate_to: localhost
      vars: &controller
        ansible_connection: local
        ansible_python_interpreter: "{{ ansible_playbook_python }}"
        ansible_become: false
      become: false
      run_once: true

    - name: Check that the backup directory is writable
      ansible.builtin.include_tasks: tasks/refuse.yml
      vars:
        _run_refusals: ["{{ __failed | first }}. The backup needs a writable directory on the controller: specify one with -e backup_directory=…"]
        __failed: "{{ __place.results | map(attribute='msg', default='') | select | list }}"
      when: __failed | length > 0

    - name: Write the backup
      when: not ansible_check_mode
      block:
        - name: Keep the backup out of git # it has the passwords in the jobs and in ZooKeeper
          ansible.builtin.copy:
            dest: "{{ __part }}/.gitignore"
            content: "*\n"
            mode: "0600"
          delegate_to: localhost
          vars: *controller
          become: false
          run_once: true

        - name: Ask the leading scheduler for its jobs # a restore names the running jobs that are not among them
          aurora.cluster.aurora_unfinished_tasks:
            schedulers: "{{ [__sources.aurora_scheduler] | aurora.cluster.members(hostvars, 'aurora_scheduler') }}"
            step: jobs
          register: __got_saved_jobs
          failed_when: false # a single scheduler is saved while it is down, too
          delegate_to: &scheduler "{{ __sources.aurora_scheduler | default(inventory_hostname) }}" # where it needs no proxy
          run_once: true
          when: "'aurora_scheduler' in __sources"

        - name: Save the leaders' state
          ansible.builtin.include_role:
            name: aurora.cluster._common
            tasks_from: state/save
          vars:
            _common_component: "{{ __component }}"
            _common_saved_in: "{{ __part }}"
          loop: "{{ __sources | dict2items | selectattr('value', 'equalto', inventory_hostname) | map(attribute='key') }}"
          loop_control: {loop_var: __component}

        - name: Ask for the tasks that were unfinished meanwhile # a restore must not repeat them
          aurora.cluster.aurora_unfinished_tasks:
            schedulers: "{{ groups['aurora_scheduler'] | select('in', ansible_play_hosts) | aurora.cluster.members(hostvars, 'aurora_scheduler') }}"
            step: list
            since: "{{ __got_saved_jobs.time }}"
            timeout: 60 # the pause can cause an election
          register: __got_saved_tasks
          failed_when: false
          delegate_to: *scheduler
          run_once: true
          when: __got_saved_jobs.time is defined

        - name: Describe the backup
          aurora.cluster.cluster_backup:
            step: manifest
            directory: "{{ __part }}"
          register: __described
          run_once: true

        - name: Write the manifest
          ansible.builtin.copy:
            dest: "{{ __part }}/manifest.json"
            content: "{{ __described.manifest | to_nice_json }}\n"
            mode: "0600"
          vars: *controller
          delegate_to: localhost
          become: false
          run_once: true

        # The backup is on the disk before it gets its name, and before older backups are pruned. mv fails if the name exists.
        # BusyBox's sync has no long options.
        - name: Rename the finished backup
          ansible.builtin.shell:
            cmd: >-
              sync -f {{ __part | quote }} && mv --no-target-directory {{ __part | quote }} {{ __backup.path | quote }}
              && sync -f {{ __backup.path | quote }}
          changed_when: true
          delegate_to: localhost
          vars: *controller
          become: false
          run_once: true
      always:
        # A module would need room for its own files, and the reason may be a full disk.
        - name: Remove any incomplete backup
          ansible.builtin.raw: rm -rf -- {{ __part | quote }}
          changed_when: false
          delegate_to: localhost
          vars: *controller
          become: false
          run_once: true

    - name: Prune old backups
      ansible.builtin.file:
        path: "{{ item }}"
        state: absent
      loop: "{{ __backup.outdated }}"
      delegate_to: localhost
      vars: *controller
      become: false
      run_once: true

    - name: Show the backup path
      ansible.builtin.debug:
        msg: "{{ ansible_check_mode | ternary('Would write', 'Wrote') }} {{ __backup.path }}"
      run_once: true
