---
# Does for the machines `__hosts_others` what main.yml does for this machine. Preflight has generated the entries.
- name: Manage the cluster's entries in the other machines' hosts files
  aurora.cluster.hosts_file:
    block: "{{ hosts_block }}"
    entries: "{{ __hosts_entries if __hosts_entries is defined else lookup('ansible.builtin.vars', '__hosts_wanted') }}"
    keep_reached_by: "{{ __hosts_settings }}"
    format: "{{ hosts_format }}"
    loopback: "{{ hosts_loopback }}"
    on_conflict: "{{ hosts_on_conflict }}"
    duplicates: "{{ hosts_duplicates }}"
    adopt: "{{ hosts_adopt }}"
    backup: "{{ 'hosts_backup' | aurora.cluster._read }}"
    brief: true
  delegate_to: "{{ __other }}"
  loop: "{{ __hosts_others }}"
  loop_control: {loop_var: __other}
