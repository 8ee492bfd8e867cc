# From plugins/modules/machine_info.py
---
- name: Gather facts about every machine
  aurora.cluster.machine_info:
    directories: [/var/lib/zookeeper]
  register: machine

- name: Show why a machine cannot run modules
  ansible.builtin.debug:
    msg: "{{ machine.problem.kind }}: {{ machine.problem.reason }}"
  when: machine.problem is not none

- name: Show which process holds the port of a Mesos master
  ansible.builtin.debug:
    msg: "port {{ item.port }} is held by {{ item.command }}, pid {{ item.pid }}, unit {{ item.unit }}"
  loop: "{{ machine.listening | selectattr('port', '==', 5050) }}"
