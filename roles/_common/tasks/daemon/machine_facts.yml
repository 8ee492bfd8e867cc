---
# As the preflight checks do, whose answer is taken where there is one.
- name: Gather facts about the machine
  aurora.cluster.machine_info:
    names: "{{ [] if _common_home is match('[0-9.]+$') else [inventory_hostname] }}"
  register: _common_machine
