---
# Right before a member is taken away or a new one joins. All members are asked, those outside --limit too.
- name: "Check that the ensemble can maintain quorum without {{ inventory_hostname }}"
  aurora.cluster.component_health:
    daemon: "{{ _common_component }}"
    members: "{{ _common_members | selectattr('host', 'in', _common_others) if _common_members is defined
      else _common_others | aurora.cluster.members(hostvars, _common_component) }}"
    need: "{{ (_common_needs | length > 0) | ternary(_common_needs | length, groups[_common_component] | aurora.cluster.quorum) }}"
    restarting: "{{ [inventory_hostname] | aurora.cluster.members(hostvars, _common_component) | first if _common_alone else omit }}"
    timeout: 30 # the member before this one may still be catching up
    expectation: >-
      {{ inventory_hostname }}: {{ _common_component }} was not changed, because {{ 'all' if _common_needs | length > 0 else groups[_common_component]
      | aurora.cluster.quorum }} of the other members ({{ _common_others | join(', ') }}) must be healthy before this member can stop or join.
      Fix the unhealthy members, then try again.
  vars:
    _common_alone: "{{ _common_restarts | default(false) and _common_needs | length == 0 }}"
    _common_others: "{{ _common_needs or groups[_common_component] | difference([inventory_hostname]) }}"
  when: _common_others | length > 0
