---
# Adds `_run_addresses` to each TCP route that the machines `_run_balancers` have.
# The next run that configures the balancers writes the addresses in their usual order.
- name: Admit the new machines to the TCP routes
  ansible.builtin.replace:
    path: /etc/cluster-balancer/haproxy.cfg
    regexp: '^(  timeout client \S+\n)(?=  acl admitted )(?!(?:  acl admitted .*\n)*  acl admitted src {{ item.1 | regex_escape }}$)'
    replace: '\1  acl admitted src {{ item.1 }}\n'
  delegate_to: "{{ item.0 }}"
  loop: "{{ _run_balancers | difference(__local) | product(_run_addresses) }}"
  vars:
    __local: "{{ _run_balancers | aurora.cluster._select_hosts(hostvars, 'cluster_balancer_local') }}"
  diff: false # the user's lines may contain passwords
  register: __admitted
  failed_when: __admitted is failed and __admitted.rc | default(0) != 257 # 257: the machine has no balancer yet

# Also without a change, because an interrupted run may have written the line. A reload closes no connection.
# replace does not wait for the disk.
- name: Reload the load balancers
  ansible.builtin.shell:
    cmd: sync /etc/cluster-balancer/haproxy.cfg /etc/cluster-balancer && systemctl try-reload-or-restart cluster-balancer.service
  delegate_to: "{{ item }}"
  loop: "{{ __admitted.results | default([]) | reject('failed') | reject('unreachable') | rejectattr('rc', 'eq', 257) | map(attribute='item.0') | unique }}"
  register: __reloaded
  changed_when: false
