---
# What is not known must not be taken for down: a server too busy to answer in time may well serve.
- name: "Group the machines by the state of {{ _common_about.title }}"
  ansible.builtin.group_by:
    key: "{{ _common_about.component }}_seen_{{ __class }}"
  changed_when: false
  vars:
    __found: "{{ ansible_facts[_common_fact] }}"
    __classes: {leader: leader, standalone: leader, none: down, down: down}
    __class: "{{ __classes[(__found.answer or {'mode': 'down'}).mode] | default('follower') if _common_about.component != 'mesos_slave'
      else (__found.daemons['mesos-agent.service'].active | default(false)) | ternary('up', 'down') }}"

- name: Report the new name of the entry point
  ansible.builtin.debug:
    msg: Use the entry point {{ 'probe' | aurora.cluster._renamed('entry point') }} instead.
  run_once: true
