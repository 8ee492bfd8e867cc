---
# Has this computer back up the cluster by a systemd timer: -e backup_schedule=daily, or another time that systemd.time(7) knows; `never` removes it.
# The timer does what the person who runs this does: the same inventories, from the same directory.
- name: Check the options
  ansible.builtin.import_playbook: plays/check_options.yml

- name: Check --limit
  ansible.builtin.import_playbook: plays/require_host_in_limit.yml
  vars:
    _run_needed: localhost

- name: Schedule backups with a systemd timer
  hosts: "{{ 'localhost' | aurora.cluster._with_whole_values }}"
  connection: local
  gather_facts: false
  vars:
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
    __name: aurora-cluster-backup-{{ groups | aurora.cluster.cluster_name(hostvars) }}
    __directory: "{{ lookup('ansible.builtin.env', 'PWD') }}"
    __variables: "{{ {'backup_directory': 'backup_directory' | aurora.cluster._read | expanduser | realpath}
      | combine({'backup_keep': __keep} if __keep else {}, __pause) }}"
    # The default stays out of the command, where it would override a later value in the inventory.
    __pause: "{{ {'backup_pause_timeout': __seconds} if __seconds != 5 else {} }}"
    __seconds: "{{ 'backup_pause_timeout' | aurora.cluster._read }}"
    __keep: "{{ 'backup_keep' | aurora.cluster._read }}"
    __command: "{{ __words | flatten }}"
    __words:
      - "{{ ansible_playbook_python | dirname }}/ansible-playbook"
      - "{{ ansible_inventory_sources | map('regex_replace', '^', '--inventory=') }}"
      - --extra-vars={{ __variables | to_json }}
      - aurora.cluster.backup
    __runs: "{{ __systemd.stdout | default('') in ['initializing', 'starting', 'running', 'degraded', 'maintenance', 'stopping'] }}"
    __kept: [ANSIBLE_CONFIG, ANSIBLE_COLLECTIONS_PATH, ANSIBLE_VAULT_PASSWORD_FILE, CLUSTER]
    __environment: "{{ __kept | zip(query('ansible.builtin.env', *__kept)) | selectattr(1) | map('join', '=') }}"
  tasks:
    # A timer can still be removed when its cluster is gone.
    - name: Check that the inventory has machines
      ansible.builtin.import_tasks: plays/tasks/check_machines.yml
      when: backup_schedule | default('') != 'never'

    - name: Validate the schedule with systemd
      ansible.builtin.command:
        argv: [systemd-analyze, calendar, "{{ backup_schedule | default('') }}"]
      environment: {LC_ALL: C.UTF-8}
      register: __time
      changed_when: false
      check_mode: false
      failed_when: __time.rc not in [0, 1] # 1: it does not
      when: backup_schedule | default('') != 'never'

    - name: Fail if the schedule is invalid
      ansible.builtin.fail:
        msg: >-
          Nothing has been changed. backup_schedule {{ '(' ~ backup_schedule ~ ') is invalid' if backup_schedule is defined else 'is not set' }}. Set it to
          "never" or to a systemd.time(7) calendar expression, such as -e backup_schedule=daily or -e '{"backup_schedule": "*-*-* 03:00"}'.
      when: __time.rc | default(0) != 0

    - name: Fail if the schedule is in the past
      ansible.builtin.fail:
        msg: >-
          Nothing has been changed. backup_schedule ({{ backup_schedule }}) is in the past and would never trigger. Use a recurring schedule, such as
          -e backup_schedule=daily or -e '{"backup_schedule": "*-*-* 03:00"}'.
      when: "'Next elapse: never' in __time.stdout | default('')"

    - name: Validate backup_keep
      ansible.builtin.fail:
        msg: Nothing has been changed. Invalid backup_keep ({{ __keep }}). Set it to the number of backups to keep (1 or more).
      when: __keep is not none and __keep < 1

    - name: Check whether systemd is running on the controller
      ansible.builtin.command:
        argv: [systemctl, is-system-running]
      register: __systemd
      changed_when: false
      check_mode: false
      failed_when: false # it says "offline" where it does not, and may not be there

    - name: Fail if systemd is not running on the controller
      ansible.builtin.fail:
        msg: >-
          Nothing has been changed. Cannot create a timer because systemd is not running on the controller. Use cron or a similar tool to run this command in
          {{ __directory }}: {{ ((['env'] + __environment if __environment else []) + __command) | map('quote') | join(' ') }}
      when: backup_schedule != 'never' and not __runs

    - name: Write the backup timer and service units
      ansible.builtin.template:
        src: plays/templates/backup.{{ item }}.j2
        dest: /etc/systemd/system/{{ __name }}.{{ item }}
        mode: "0644"
      vars:
        __user: "{{ lookup('ansible.builtin.pipe', 'id --user --name') }}"
      loop: [service, timer]
      become: true
      register: __written
      when: backup_schedule != 'never'

    - name: Start the timer
      ansible.builtin.systemd_service:
        name: "{{ __name }}.timer"
        state: started
        enabled: true
        daemon_reload: true
      become: true
      register: __started
      # In check mode a timer that would have been written is not there to be started.
      when: backup_schedule != 'never' and not (ansible_check_mode and __written is changed)

    - name: Flush the timer # noqa: no-handler (the run reports the timer only afterwards)
      ansible.builtin.command:
        argv: [sync, --file-system, /etc/systemd/system]
      changed_when: false
      when: (__written is changed or __started is changed) and not ansible_check_mode

    - name: Stop and remove the timer
      aurora.cluster.component_files:
        files: "{{ {} | aurora.cluster.packed }}"
        unwanted: ["{{ __name }}.timer"]
      become: true
      register: __stopped
      when: backup_schedule == 'never' and __runs

    - name: Remove the backup timer and service units
      ansible.builtin.file:
        path: /etc/systemd/system/{{ item }}
        state: absent
      loop: ["{{ __name }}.service", "{{ __name }}.timer", "timers.target.wants/{{ __name }}.timer"]
      become: true
      register: __removed
      when: backup_schedule == 'never'

    - name: Report that there is no timer
      ansible.builtin.debug:
        msg: "Nothing to remove: the timer {{ __name }} does not exist."
      when: backup_schedule == 'never' and __removed is not changed and __stopped is not changed
