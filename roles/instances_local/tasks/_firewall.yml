---
- name: Update the firewall rules for the bridge
  ansible.builtin.command:
    argv: "{{ __argv | flatten }}"
  vars:
    __argv:
      - sh
      - "{{ role_path }}/files/allow.sh"
      - "{{ ['--dry-run'] if ansible_check_mode else [] }}"
      - "{{ __instances_local_action }}"
      - "{{ __instances_local_bridge }}"
      - "{{ instances_local_cache_address }}"
      - "{{ instances_local_cache_port | string }}"
  register: __instances_local_allowed
  changed_when: __instances_local_allowed.stdout | length > 0
  check_mode: false

- name: Show the changes to the firewall
  aurora.cluster.show:
    lines: "{{ [__heading] + __instances_local_allowed.stdout_lines }}"
  vars:
    __heading: >-
      The firewall of this computer {{ 'would be' if ansible_check_mode else 'was' }} changed for the machine set {{ instances_local_cluster }}.
      {{- ' Removing the set removes its rules.' if __instances_local_action == 'add' else '' }}
  when: __instances_local_allowed.stdout | length > 0
