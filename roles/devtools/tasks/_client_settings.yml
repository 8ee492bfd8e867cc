---
- name: Check the login's name
  ansible.builtin.fail:
    msg: Nothing has been written. {{ __problem }}
  vars:
    __known: "{{ 'aurora_cluster_logins' | aurora.cluster._read | list + ['operator'] }}"
    __problem: >-
      {% if groups['aurora_scheduler'] | default([]) | length == 0 %}The group aurora_scheduler has no hosts.
      {%- elif _common_secured and __devtools_login not in __known %}Set client_settings_login to one of {{ __known | join(', ') }}, or add the
      login to aurora_cluster_logins and run aurora.cluster.site.
      {%- elif __devtools_login and not _common_secured %}The cluster has no logins, because aurora_cluster_security is none. Unset client_settings_login.
      {%- endif %}
  when: __problem | default('', true) | length > 0
  run_once: true

- name: Ask the schedulers
  when: "'aurora_scheduler' in group_names"
  ignore_unreachable: true
  any_errors_fatal: false # or Ansible would end the run at an unreachable machine
  check_mode: false
  block:
    # A scheduler rejects a wrong password also in a call that needs no login.
    - name: Try the login
      aurora.cluster.scheduler_login:
        url: "{{ (hostvars | aurora.cluster._client_settings({'aurora_scheduler': [inventory_hostname]}, '', false)).scheduler_uris[0] }}"
        login: "{{ __devtools_login if _common_secured else omit }}"
        password: "{{ __devtools_password if _common_secured else omit }}"
        authority: "{{ _common_authority if _common_tls else omit }}"
      register: __devtools_tried
      failed_when: false # only the leader answers

    - name: Read the certificate of the authority
      ansible.builtin.slurp:
        src: "{{ _common_authority }}"
      register: __devtools_authority
      when: _common_tls and __devtools_tried.status | default(0) == 200

- name: Write the settings on the controller
  run_once: true
  delegate_to: localhost
  become: false
  vars:
    ansible_connection: local
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
    ansible_become: false
    __asked: "{{ ansible_play_hosts | select('in', groups['aurora_scheduler']) }}"
    __leader: "{{ __asked | aurora.cluster._first_answering(hostvars, '__devtools_tried') }}"
    __directory: "{{ 'client_settings_directory' | aurora.cluster._read | expanduser | realpath }}/{{ __devtools_login or 'everybody' }}"
    __certificate: "{{ devtools_cluster_name }}.crt"
    __entry: "{{ __parts | combine }}"
    __parts:
      - {name: "{{ devtools_cluster_name }}", slave_root: "{{ devtools_slave_root }}"}
      - "{{ {'images': devtools_images} if devtools_images | length > 0 else {} }}"
      - "{{ {'login': __devtools_login, 'password': __devtools_password} if _common_secured else {} }}"
      - "{{ hostvars | aurora.cluster._client_settings(groups, __certificate, false) }}"
  block:
    - name: Fail if no scheduler accepted the login
      ansible.builtin.fail:
        msg: |-
          Nothing has been written, because no scheduler accepted the settings. If you have changed the inventory, run aurora.cluster.site first.
          {% for host in __asked %}
          - {{ host }}: {{ hostvars[host].__devtools_tried.msg | default('no answer') | trim }}
          {% endfor %}
      when: __leader | length == 0

    # A directory that the user chose keeps its mode. The files have their own.
    - name: Create the directory
      ansible.builtin.file: # noqa: risky-file-permissions
        path: "{{ __directory }}"
        state: directory

    - name: Keep the settings out of git
      ansible.builtin.lineinfile:
        path: "{{ __directory }}/.gitignore"
        line: "{{ __item }}"
        create: true
        mode: "0644"
      loop: ["/.gitignore", "/{{ __certificate }}", "/{{ devtools_cluster_name }}.json"]
      loop_control: {loop_var: __item}

    - name: Write the cluster's settings
      ansible.builtin.copy:
        content: "{{ [__entry] | to_nice_json }}\n"
        dest: "{{ __directory }}/{{ devtools_cluster_name }}.json"
        mode: "0600"
      no_log: true

    - name: Write the certificate of the authority
      ansible.builtin.copy:
        content: "{{ hostvars[__leader].__devtools_authority.content | b64decode }}"
        dest: "{{ __directory }}/{{ __certificate }}"
        mode: "0644"
      when: _common_tls

    - name: Flush the settings, and the user's own lines in .gitignore
      ansible.builtin.command:
        argv: [sync, -f, "{{ __directory }}"] # BusyBox has no --file-system
      changed_when: false
      when: not ansible_check_mode

    - name: Show the directory
      aurora.cluster.show:
        lines:
          - The settings are in {{ __directory }}. Copy its files to ~/.aurora/clusters.d on the user's computer.{{
            ' They contain the password, so send them privately.' if _common_secured else '' }}
      when: not ansible_check_mode
