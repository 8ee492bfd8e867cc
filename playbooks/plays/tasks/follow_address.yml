---
# A daemon cannot listen on an address that its machine has lost, and peers reject a certificate that lacks the new address.
- name: Write the machine's address into settings and certificates
  aurora.cluster.component_files:
    role: "{{ item }}"
    address_only: true
  loop: "{{ __aurora_cluster_chosen | select('in', group_names) }}"
