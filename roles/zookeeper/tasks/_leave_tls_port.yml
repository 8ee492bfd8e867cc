---
# Clients never fall back. So before a server leaves its TLS port, all machines learn the new port too, or that TLS ends, whatever --limit says.
- name: Gather facts about the machine
  ansible.builtin.include_role:
    name: aurora.cluster._common
    tasks_from: daemon/machine_facts
  when: _common_machine is undefined

- name: Tell the machines at which ports to try TLS
  aurora.cluster.component_files:
    directories: {/etc/aurora-cluster: {owner: root, group: root, mode: "0755"}}
    files: "{{ [_common_zookeeper_tls_file | combine({'content': __choice | to_json})] | aurora.cluster._files | aurora.cluster.packed }}"
  vars:
    __choice:
      ports: "{{ [__zookeeper_front_port, __zookeeper_deployed_front_port] if __zookeeper_front_port else [] }}"
      servers: "{{ _common_zookeeper_tls.servers }}"
    __clients: "{{ 'all' | aurora.cluster._components | reject('equalto', 'zookeeper') | select('in', groups) | map('extract', groups) }}"
    # A machine keeps the file when its master or agent leaves, and the server's own logins follow it.
    __own: "{{ [inventory_hostname] if _common_machine.zookeeper_tls.ports | default([]) else [] }}"
  delegate_to: "{{ __client }}"
  loop: "{{ [__clients, __own] | flatten | unique if __zookeeper_deployed_front_port not in [0, __zookeeper_front_port] else [] }}"
  loop_control: {loop_var: __client}
  register: __zookeeper_told
  ignore_unreachable: true # a dead machine must not prevent the change, and a later run gives it the new port
  ignore_errors: true

- name: Keep the TLS port if a running machine could not be prepared
  ansible.builtin.fail:
    msg: "{{ inventory_hostname }} keeps its TLS port, because {{ __failed[0].__client }} could not be prepared: {{ __failed[0].msg | default('') }}"
  vars:
    __failed: "{{ __zookeeper_told.results | default([]) | reject('unreachable') | select('failed') }}"
  when: __failed | length > 0
