---
# Adds the addresses of `_run_newcomers` to the rules that the machines `_run_others` have.
# The next run that configures their firewalls writes the addresses in their usual order.
- name: Allow the new machines through the firewall
  ansible.builtin.lineinfile:
    path: /etc/aurora-cluster/firewall.nft
    line: "    {{ 'ip6' if ':' in item.1 else 'ip' }} saddr {{ item.1 }} accept"
    insertafter: ^ *iif lo accept$
    validate: /usr/sbin/nft --check --file %s
  delegate_to: "{{ item.0 }}"
  loop: "{{ _run_others | product(_run_newcomers | aurora.cluster._machine_addresses(hostvars)) }}"
  register: __allowed
  failed_when: __allowed is failed and __allowed.rc | default(0) != 257 # 257: the machine has no rules yet

# Also without a change, because an interrupted run may have written the line. Rules that somebody has stopped stay stopped.
# lineinfile does not wait for the disk, and a file that a power cut has emptied opens every port.
- name: Load the firewall's rules
  ansible.builtin.shell:
    cmd: sync /etc/aurora-cluster/firewall.nft /etc/aurora-cluster && systemctl try-reload-or-restart aurora-cluster-firewall.service
  delegate_to: "{{ item }}"
  loop: "{{ __allowed.results | default([]) | rejectattr('rc', 'defined') | reject('unreachable') | map(attribute='item.0') | unique }}"
  register: __loaded
  changed_when: false
