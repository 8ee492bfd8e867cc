---
# Adds the addresses of `_run_newcomers` to the rules that a machine has. The next run that configures its firewall writes them in their usual order.
- name: Allow the new machines through the firewall
  ansible.builtin.lineinfile:
    path: /etc/aurora-cluster/firewall.nft
    line: "    {{ 'ip6' if ':' in item else 'ip' }} saddr {{ item }} accept"
    insertafter: ^ *iif lo accept$
    validate: /usr/sbin/nft --check --file %s
  loop: "{{ _run_newcomers | aurora.cluster._machine_addresses(hostvars) }}"
  register: __allowed
  failed_when: __allowed is failed and __allowed.rc | default(0) != 257 # 257: the machine has no rules yet

# Also without a change, because an interrupted run may have written the line. Rules that somebody has stopped stay stopped.
- name: Load the firewall's rules
  ansible.builtin.command: # noqa: command-instead-of-module (the module would start a stopped unit)
    argv: [systemctl, try-reload-or-restart, aurora-cluster-firewall.service]
  changed_when: false
  when: __allowed.results | default([]) | rejectattr('rc', 'defined') | list | length > 0
