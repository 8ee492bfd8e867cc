---
# __mesos_slave_due: the machines that this run will bring back. A noted batch is checked when those of its agents are back.
- name: Look for services that an unfinished run has moved
  ansible.builtin.stat:
    path: /var/lib/aurora-cluster/moved-services.json
    get_checksum: false
    get_mime: false
    get_attributes: false
  register: __mesos_slave_moved

- name: Let this run wait for the services that an unfinished run has moved
  aurora.cluster.agent_maintenance:
    state: recalled
    agents: "{{ __mesos_slave_due | aurora.cluster.agent_names(hostvars) }}"
    masters: []
  when: __mesos_slave_moved.stat.exists and not ansible_check_mode
