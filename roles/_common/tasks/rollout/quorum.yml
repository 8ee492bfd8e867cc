---
# Right before a member is taken away or a new one joins. All members are asked, those outside --limit too.
- name: "Check that the ensemble can maintain quorum without {{ inventory_hostname }}"
  aurora.cluster.component_health:
    daemon: "{{ _common_component }}"
    members: "{{ _common_asked | selectattr('host', 'in', _common_check.others) }}"
    need: "{{ _common_check.need }}"
    restarting: "{{ _common_asked | selectattr('host', 'equalto', inventory_hostname) | first if _common_check.excuses else omit }}"
    timeout: 30 # the member before this one may still be catching up
    registry_timeout: "{{ 'mesos_master_health_timeout' | aurora.cluster._read }}"
    expectation: >-
      {{ inventory_hostname }}: {{ _common_component }} was not changed, because {{ _common_check.need }} of the other members
      ({{ _common_check.others | join(', ') }}) must be healthy before this member can stop or join. Fix the unhealthy members, then try again.
  vars:
    _common_check: "{{ _common_quorum_check | default(inventory_hostname | aurora.cluster._quorum_check(groups[_common_component], _common_needs)) }}"
    _common_asked: "{{ _common_members if _common_members is defined else groups[_common_component] | aurora.cluster.members(hostvars, _common_component) }}"
  when: _common_check is not none
