---
# The rest costs money, and a key that somebody has lost is no reason to go on paying.
- name: Report that the SSH key will be kept
  ansible.builtin.debug:
    msg: >-
      Keeping SSH key {{ instances_exoscale_key_pair }} on Exoscale. Its ownership cannot be verified because {{ instances_exoscale_public_key_file }} does not
      exist.
  when: instances_exoscale_public_key_file | length > 0 and not instances_exoscale_public_key_file | expanduser is exists

- name: List the resources to be destroyed
  aurora.cluster.exoscale_instances: &removal
    endpoint: "{{ instances_exoscale_endpoint | default(omit, true) }}"
    key: "{{ instances_exoscale_key | default(omit, true) }}"
    secret: "{{ instances_exoscale_secret | default(omit, true) }}"
    cluster: "{{ instances_exoscale_cluster }}"
    state: absent
    key_pair:
      name: "{{ instances_exoscale_key_pair }}"
      public_key_file: "{{ __instances_exoscale_public_key_file | default(omit, true) }}"
    security_group: "{{ {'name': instances_exoscale_security_group} if instances_exoscale_security_group | length > 0 else omit }}"
    zones: "{{ instances_exoscale_zones }}"
    job_timeout: "{{ instances_exoscale_timeout }}"
  check_mode: true
  changed_when: false
  register: __instances_exoscale_found

- name: Report if there is nothing to destroy
  ansible.builtin.debug:
    msg: "Nothing to remove: cluster {{ instances_exoscale_cluster }} has no machines."
  when: __instances_exoscale_found.destroyed | length == 0

- name: Require confirmation
  ansible.builtin.assert:
    that: instances_exoscale_confirm == instances_exoscale_cluster
    quiet: true
    fail_msg: >-
      This would destroy {{ __instances_exoscale_found.destroyed | join(', ') }} in cluster {{ instances_exoscale_cluster }}, including all disks. Nothing was
      changed. To confirm, add
      -e instances_exoscale_confirm={{ instances_exoscale_cluster }}
      (in a checkout: make cloud-down CLOUD=inventory/exoscale CONFIRM={{ instances_exoscale_cluster }})
  when: __instances_exoscale_found.destroyed | length > 0 and not ansible_check_mode

- name: Destroy the machines and the cluster's other Exoscale resources
  aurora.cluster.exoscale_instances: *removal

- name: Remove the machines' host keys
  ansible.builtin.file:
    path: "{{ instances_exoscale_known_hosts }}"
    state: absent

- name: Refresh the inventory
  ansible.builtin.meta: refresh_inventory
