---
- name: Find the public key
  ansible.builtin.stat:
    path: "{{ instances_exoscale_public_key_file }}"
  register: __instances_exoscale_key_file
  check_mode: false
  when: instances_exoscale_public_key_file | length > 0

- name: Validate the requested machines
  ansible.builtin.assert:
    that: __problems | length == 0
    quiet: true
    fail_msg: |-
      Nothing was changed in the cloud:
      {% for problem in __problems %}
      - {{ problem }}
      {% endfor %}
  vars:
    __checks:
      - wrong: "{{ instances_exoscale_machines | length == 0 }}"
        text: "instances_exoscale_machines is empty: list the machines to create. To remove all machines, use destroy.yml."
      - wrong: "{{ instances_exoscale_public_key_file | length > 0 and not __instances_exoscale_key_file.stat.exists }}"
        text: "instances_exoscale_public_key_file: {{ instances_exoscale_public_key_file }} not found.
          Specify your public key file, or create one with `ssh-keygen -t ed25519`."
      - wrong: "{{ instances_exoscale_security_group | length > 0 and 'instances_exoscale_admin_cidrs' | aurora.cluster._read | length == 0 }}"
        text: "instances_exoscale_admin_cidrs is empty, so the machines would be unreachable. List the networks you connect from, such as 203.0.113.7/32."
      - wrong: "{{ instances_exoscale_security_group | length == 0 and __of_group | length > 0 }}"
        text: "{{ __of_group | join(', ') }} would have no effect without a security group: restore the default, or set instances_exoscale_security_group."
    __of_group: "{{ __group_rules | dict2items | selectattr('value') | map(attribute='key') | list }}"
    __group_rules:
      instances_exoscale_admin_cidrs: "{{ 'instances_exoscale_admin_cidrs' | aurora.cluster._read }}"
      instances_exoscale_team_cidrs: "{{ 'instances_exoscale_team_cidrs' | aurora.cluster._read }}"
      instances_exoscale_peer_cidrs: "{{ 'instances_exoscale_peer_cidrs' | aurora.cluster._read }}"
      instances_exoscale_public_ports: "{{ 'instances_exoscale_public_ports' | aurora.cluster._read }}"
    __problems: "{{ __checks | selectattr('wrong') | map(attribute='text') | list }}"

- name: Create the machines and remove stale host keys
  block:
    - name: Create or update the machines on Exoscale
      aurora.cluster.exoscale_instances:
        endpoint: "{{ instances_exoscale_endpoint | default(omit, true) }}"
        key: "{{ instances_exoscale_key | default(omit, true) }}"
        secret: "{{ instances_exoscale_secret | default(omit, true) }}"
        cluster: "{{ instances_exoscale_cluster }}"
        machines: "{{ __instances_exoscale_wanted }}"
        purge: "{{ 'instances_exoscale_purge' | aurora.cluster._read }}"
        key_pair:
          name: "{{ instances_exoscale_key_pair }}"
          public_key_file: "{{ __instances_exoscale_public_key_file | default(omit, true) }}"
        security_group: "{{ __group if instances_exoscale_security_group | length > 0 else omit }}"
        spread: "{{ instances_exoscale_spread }}"
        zones: "{{ instances_exoscale_zones }}"
        job_timeout: "{{ instances_exoscale_timeout }}"
      vars:
        __group:
          name: "{{ instances_exoscale_security_group }}"
          admin_cidrs: "{{ 'instances_exoscale_admin_cidrs' | aurora.cluster._read }}"
          admin_ports: "{{ instances_exoscale_admin_ports }}"
          peer_cidrs: "{{ 'instances_exoscale_peer_cidrs' | aurora.cluster._read }}"
          rules:
            - cidrs: "{{ 'instances_exoscale_team_cidrs' | aurora.cluster._read }}"
              ports: "{{ instances_exoscale_team_ports }}"
            - cidrs: [0.0.0.0/0]
              ports: "{{ instances_exoscale_public_ports }}"
      register: __instances_exoscale_done

  # Also after a failure: a machine that did not start has taken its address too.
  always:
    # It knows by which address ssh reaches a machine, which may be a private one.
    - name: Refresh the inventory
      ansible.builtin.meta: refresh_inventory

    - name: Remove stale host keys for the new machines' addresses
      ansible.builtin.known_hosts:
        path: "{{ instances_exoscale_known_hosts }}"
        name: "{{ item }}"
        state: absent
      loop: "{{ (__new | map(attribute='public_address') + __reached) | select | unique }}"
      vars:
        __listed: "{{ __instances_exoscale_done.new | default([]) | select('in', hostvars) | map('extract', hostvars) | list }}"
        __reached: "{{ __listed | map(attribute='ansible_host', default='') | list }}"
        __new: "{{ __instances_exoscale_done.machines | default([]) | selectattr('name', 'in', __instances_exoscale_done.new | default([])) | list }}"

- name: Check that the inventory lists the machines
  ansible.builtin.assert:
    that: __missing | length == 0
    quiet: true
    fail_msg: >-
      {{ __missing | join(', ') }}: running on Exoscale, but not in the inventory. The inventory file must use the same API key and cluster name ({{
      instances_exoscale_cluster }}); see inventory/exoscale.
  vars:
    __missing: "{{ instances_exoscale_machines | map(attribute='name') | difference(groups['all']) }}"
  when: not ansible_check_mode
