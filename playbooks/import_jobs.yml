---
# Creates the jobs that another cluster had, or this one before its scheduler was replaced: -e import_from=FILE, a backup that an Aurora scheduler wrote.
- name: Check that the inventory has machines
  ansible.builtin.import_playbook: plays/require_hosts.yml

- name: Check for a backup and a scheduler
  hosts: localhost,all
  gather_facts: false
  any_errors_fatal: true
  vars:
    __given: "{{ 'import_from' | aurora.cluster._read or '' }}"
    __file: "{{ __given | expanduser | realpath }}"
    # A blank at its end is seen only in quotes.
    __named: "{{ __given if __given == __given | trim else __given | to_json }}"
  tasks:
    - name: Check that the backup file exists
      ansible.builtin.fail:
        msg: >-
          Nothing has been changed. import_from {{ '(' ~ __named ~ ') is not a file on the controller' if __given else 'is not set' }}.
          Specify a file from an Aurora scheduler's backup directory (-backup_dir), for example -e import_from=scheduler-backup-2026-12-22-10-00.
          {{ 'To use a backup made by aurora.cluster.backup, run aurora.cluster.restore.' if __file is directory else '' }}
      when: __file is not file
      run_once: true

    - name: Check the size of the backup before it is copied
      ansible.builtin.fail:
        msg: Nothing has been changed. import_from ({{ __named }}) {{ __file | aurora.cluster._backup_excess }}.
      when: __file | aurora.cluster._backup_excess | length > 0
      run_once: true

    - name: Fail if the aurora_scheduler group is empty
      ansible.builtin.fail:
        msg: Nothing has been changed. Importing jobs requires a scheduler, but the aurora_scheduler group is empty.
      when: groups['aurora_scheduler'] | default([]) | length == 0
      run_once: true

- name: Import the jobs
  hosts: aurora_scheduler
  gather_facts: false
  strategy: ansible.builtin.linear
  become: true # the logins for the daemons of a secured cluster are root's
  vars:
    __schedulers: "{{ groups['aurora_scheduler'] | aurora.cluster.members(hostvars, 'aurora_scheduler') }}"
    __masters: "{{ groups['mesos_master'] | default([]) | aurora.cluster.members(hostvars, 'mesos_master') }}"
  tasks:
    # Any scheduler's machine will do; one that is dead is left out of what follows.
    - name: Find a reachable machine
      ansible.builtin.ping:

    - name: Create the missing jobs
      run_once: true
      block:
        - name: Create a temporary directory for the backup
          ansible.builtin.tempfile:
            state: directory
            prefix: aurora-import-
          register: __place
          check_mode: false
          changed_when: false

        - name: Copy the backup
          ansible.builtin.copy:
            src: "{{ 'import_from' | aurora.cluster._read | expanduser | realpath }}"
            dest: "{{ __place.path }}/backup"
            mode: "0600"
          diff: false
          check_mode: false
          changed_when: false

        - name: Compare the backup with the cluster
          aurora.cluster.aurora_import: &import
            path: "{{ __place.path }}/backup"
            schedulers: "{{ __schedulers }}"
            masters: "{{ __masters }}"
            timeout: "{{ 'import_timeout' | aurora.cluster._read }}"
          check_mode: true
          changed_when: false
          register: __got_seen

        - name: Show the contents of the backup
          aurora.cluster.show:
            lines: |-
              {% if __got_seen.made %}The backup was made on {{ __got_seen.made }}.
              {% endif %}
              {% for job, tasks in __got_seen.new.items() %}
              new: {{ job }} ({{ tasks ~ ' task' ~ ('s' if tasks > 1 else '') if tasks else 'cron' }})
              {% endfor %}
              {% for job in __got_seen.known %}
              already exists (unchanged): {{ job }}
              {% endfor %}
              {% for role in __got_seen.quotas %}
              new: quota for role {{ role }}
              {% endfor %}
              {% for remark in __got_seen.remarks %}
              {{ remark }}
              {% endfor %}

        - name: Refuse a partial import
          ansible.builtin.fail:
            msg: |-
              Nothing has been changed. {{ 'The backup contains no jobs to import.' if __nothing else 'Some jobs cannot run on this cluster:' }}
              {% for job, reason in __got_seen.refused.items() %}
              - {{ job }}: {{ reason }}
              {% endfor %}
              {% for job, tasks in __got_seen.without_room.items() %}
              - {{ job }}: insufficient agent capacity for {{ tasks }} of {{ __got_seen.new[job] }} tasks
              {% endfor %}
              {% if not __nothing %}
              Fix these problems, or import the rest with -e import_partly=true. Rejected jobs will be skipped, and tasks that do not fit will stay pending.
              {% endif %}
          vars:
            __nothing: "{{ __got_seen.new | length + __got_seen.known | length + __got_seen.quotas | length == 0 }}"
            __wanting: "{{ __got_seen.refused | length + __got_seen.without_room | length > 0 }}"
          when: __nothing or (__wanting and not 'import_partly' | aurora.cluster._read)

        - name: Create the jobs and wait until their tasks are running
          aurora.cluster.aurora_import: *import
          register: __brought
          when: not ansible_check_mode

        - name: Report jobs that are not running
          ansible.builtin.fail:
            msg: |-
              The import finished, but these jobs were rejected or are not running yet:
              {% for what, reason in __left.items() %}
              - {{ what }}: {{ reason }}
              {% endfor %}
              Pending tasks will start as soon as possible. To see what is still missing, run the import again; it does not create duplicates.
          vars: # what was refused before was left out on purpose
            __left: "{{ __brought.refused | dict2items | rejectattr('key', 'in', __got_seen.refused) | items2dict | combine(__brought.late) }}"
          when: not ansible_check_mode and __left | length > 0
      always:
        - name: Remove the temporary copy of the backup
          ansible.builtin.file:
            path: "{{ __place.path }}"
            state: absent
          when: __place.path is defined
          check_mode: false
          changed_when: false
