---
- name: Find the public key
  ansible.builtin.stat:
    path: "{{ instances_cloudstack_public_key_file }}"
  register: __instances_cloudstack_key_file
  check_mode: false
  when: instances_cloudstack_public_key_file | length > 0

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
      - wrong: "{{ instances_cloudstack_machines | length == 0 }}"
        text: "instances_cloudstack_machines is empty: list the machines to create. To remove all machines, use destroy.yml."
      - wrong: "{{ instances_cloudstack_public_key_file | length > 0 and not __instances_cloudstack_key_file.stat.exists }}"
        text: "instances_cloudstack_public_key_file: {{ instances_cloudstack_public_key_file }} not found.
          Specify your public key file, or create one with `ssh-keygen -t ed25519`."
      - wrong: "{{ __closed and 'instances_cloudstack_admin_cidrs' | aurora.cluster._read | length == 0 }}"
        text: "instances_cloudstack_admin_cidrs is empty, so the machines would be unreachable. List the networks you connect from, such as 203.0.113.7/32."
      - wrong: "{{ __unused | length > 0 }}"
        text: "{{ __unused | map('regex_replace', '^', 'instances_cloudstack_') | join(', ') }} would have no effect {{ __instances_cloudstack_kind.name }}:
          restore the default. {{ __instances_cloudstack_kind.remedy }}"
    __unused: "{{ __instances_cloudstack_asked | dict2items | selectattr('value') | map(attribute='key') | select('in', __instances_cloudstack_kind.unused) }}"
    __closed: "{{ __instances_cloudstack_has_group or instances_cloudstack_public_access | length > 0 }}"
    __problems: "{{ __checks | selectattr('wrong') | map(attribute='text') | list }}"

- name: Create the machines and remove stale host keys
  block:
    - name: Create or update the machines in the cloud
      aurora.cluster.cloudstack_instances:
        endpoint: "{{ instances_cloudstack_endpoint | default(omit, true) }}"
        key: "{{ instances_cloudstack_key | default(omit, true) }}"
        secret: "{{ instances_cloudstack_secret | default(omit, true) }}"
        ca_file: "{{ instances_cloudstack_ca_file | default(omit, true) }}"
        project: "{{ instances_cloudstack_project | default(omit, true) }}"
        cluster: "{{ instances_cloudstack_cluster }}"
        machines: "{{ __instances_cloudstack_wanted }}"
        purge: "{{ 'instances_cloudstack_purge' | aurora.cluster._read }}"
        key_pair:
          name: "{{ instances_cloudstack_key_pair }}"
          public_key_file: "{{ __instances_cloudstack_public_key_file | default(omit, true) }}"
        security_group: "{{ __group if __instances_cloudstack_has_group else omit }}"
        public_access: "{{ __instances_cloudstack_public_access if instances_cloudstack_public_access | length > 0 else omit }}"
        spread: "{{ instances_cloudstack_spread }}"
        job_timeout: "{{ instances_cloudstack_timeout }}"
      vars:
        __group:
          name: "{{ instances_cloudstack_security_group }}"
          admin_cidrs: "{{ 'instances_cloudstack_admin_cidrs' | aurora.cluster._read }}"
          admin_ports: "{{ instances_cloudstack_admin_ports }}"
          peer_cidrs: "{{ 'instances_cloudstack_peer_cidrs' | aurora.cluster._read }}"
          rules:
            - cidrs: "{{ 'instances_cloudstack_team_cidrs' | aurora.cluster._read }}"
              ports: "{{ instances_cloudstack_team_ports }}"
            - cidrs: [0.0.0.0/0]
              ports: "{{ instances_cloudstack_public_ports }}"
      register: __instances_cloudstack_done

  # Also after a failure: a machine that did not start has taken its address too.
  always:
    # It knows by which address ssh reaches a machine, which may be that of another network.
    - name: Refresh the inventory
      ansible.builtin.meta: refresh_inventory

    - name: Remove stale host keys for the new machines' addresses
      ansible.builtin.known_hosts:
        path: "{{ instances_cloudstack_known_hosts }}"
        name: "{{ item }}"
        state: absent
      loop: "{{ (__new | map(attribute='address') + __new | map(attribute='public_address') + __forwarded + __reached) | select | unique }}"
      vars:
        __forwarded: "{{ __new | aurora.cluster._forwarded_ssh }}"
        __listed: "{{ __instances_cloudstack_done.new | default([]) | select('in', hostvars) | map('extract', hostvars) | list }}"
        __reached: "{{ __listed | map(attribute='ansible_host', default='') | list }}"
        __new: "{{ __instances_cloudstack_done.machines | default([]) | selectattr('name', 'in', __instances_cloudstack_done.new | default([])) | list }}"

- name: Check that the inventory has no machines of other owners
  ansible.builtin.fail:
    msg: "The machines are running, but {{ __problems | join(' ') }}"
  vars:
    __problems: "{{ hostvars | aurora.cluster._owner_problems(groups) }}"
  when: not ansible_check_mode and __problems | length > 0

- name: Check that the inventory lists the machines
  ansible.builtin.assert:
    that: __missing | length == 0
    quiet: true
    fail_msg: >-
      {{ __missing | join(', ') }}: running in the cloud, but not in the inventory. The inventory file must specify the same account, project and cluster
      ({{ instances_cloudstack_cluster }}); see inventory/cloudstack.
  vars:
    __missing: "{{ instances_cloudstack_machines | map(attribute='name') | difference(groups['all']) }}"
  when: not ansible_check_mode

- name: Check that the inventory uses the forwarded ports
  ansible.builtin.assert:
    that: __unreached | length == 0
    quiet: true
    fail_msg: >-
      {{ __unreached | join(', ') }}: reachable only through a forwarded port, which the inventory does not use. Add this line to the inventory's
      cloudstack.yml: "ansible_host: [port_forward, public, default]"
  vars:
    __forwarded: "{{ __instances_cloudstack_done.machines | selectattr('ssh_port') | map(attribute='name') | list }}"
    __ports: "{{ __forwarded | map('extract', hostvars) | map(attribute='ansible_port', default=0) }}"
    __unreached: "{{ __forwarded | zip(__ports) | rejectattr(1) | map('first') | list }}"
  when: not ansible_check_mode
