---
# The rest costs money, and a key that somebody has lost is no reason to go on paying.
- name: Report that the key pair will be kept
  ansible.builtin.debug:
    msg: >-
      Keeping key pair {{ instances_cloudstack_key_pair }} in the cloud. Its ownership cannot be verified because {{ instances_cloudstack_public_key_file }}
      does not exist.
  when: instances_cloudstack_public_key_file | length > 0 and not instances_cloudstack_public_key_file | expanduser is exists

- name: List the resources to be destroyed
  aurora.cluster.cloudstack_instances: &removal
    endpoint: "{{ instances_cloudstack_endpoint | default(omit, true) }}"
    key: "{{ instances_cloudstack_key | default(omit, true) }}"
    secret: "{{ instances_cloudstack_secret | default(omit, true) }}"
    ca_file: "{{ instances_cloudstack_ca_file | default(omit, true) }}"
    project: "{{ instances_cloudstack_project | default(omit, true) }}"
    cluster: "{{ instances_cloudstack_cluster }}"
    state: absent
    key_pair:
      name: "{{ instances_cloudstack_key_pair }}"
      public_key_file: "{{ __instances_cloudstack_public_key_file | default(omit, true) }}"
    security_group: "{{ {'name': instances_cloudstack_security_group} if __instances_cloudstack_has_group else omit }}"
    public_access: "{{ __instances_cloudstack_public_access if instances_cloudstack_public_access | length > 0 else omit }}"
    job_timeout: "{{ instances_cloudstack_timeout }}"
  check_mode: true
  changed_when: false
  register: __instances_cloudstack_found

- name: Report if there is nothing to destroy
  ansible.builtin.debug:
    msg: "Nothing to remove: cluster {{ instances_cloudstack_cluster }} has no machines."
  when: __instances_cloudstack_found.destroyed | length == 0

- name: Require confirmation
  ansible.builtin.assert:
    that: instances_cloudstack_confirm == instances_cloudstack_cluster
    quiet: true
    fail_msg: >-
      This would destroy {{ __instances_cloudstack_found.destroyed | join(', ') }} in cluster {{ instances_cloudstack_cluster }}, including all disks. Nothing
      was changed. To confirm, add
      -e instances_cloudstack_confirm={{ instances_cloudstack_cluster }} (in a checkout: make cloud-down CONFIRM={{ instances_cloudstack_cluster }})
  when: __instances_cloudstack_found.destroyed | length > 0 and not ansible_check_mode

- name: Destroy the machines and the cluster's other cloud resources
  aurora.cluster.cloudstack_instances: *removal

- name: Remove the machines' host keys
  ansible.builtin.file:
    path: "{{ instances_cloudstack_known_hosts }}"
    state: absent

- name: Refresh the inventory
  ansible.builtin.meta: refresh_inventory
