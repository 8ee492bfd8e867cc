---
# __mesos_slave_due: the machines that this run will bring back. A noted batch is checked when those of its agents are back.
- name: Look for services that an unfinished run has moved
  ansible.builtin.stat:
    path: /etc/aurora-cluster/unfinished-drains
    get_checksum: false
    get_mime: false
    get_attributes: false
  register: __mesos_slave_moved

- name: Let this run wait for the services that an unfinished run has moved
  aurora.cluster.agent_maintenance:
    state: recalled
    agents: "{{ __mesos_slave_due | aurora.cluster.agent_names(hostvars) }}"
    masters: []
  register: __mesos_slave_recalled
  when: __mesos_slave_moved.stat.exists and not ansible_check_mode

- name: Wait for the services whose agents are all back
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/_wait_for_services.yml"
  vars:
    __mesos_slave_former_names: []
  when: __mesos_slave_moved.stat.exists

- name: Forget the services that run again
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/_forget_services.yml"
  when: __mesos_slave_moved.stat.exists and not __mesos_slave_recalled.awaited | default([])
