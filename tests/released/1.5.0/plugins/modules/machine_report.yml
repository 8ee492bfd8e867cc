# From plugins/modules/machine_report.py
---
- name: Collect the machine's journals of the last two hours
  aurora.cluster.machine_report:
    since: -2h
  register: report

- name: Fetch it
  ansible.builtin.fetch:
    src: "{{ report.path }}"
    dest: "reports/{{ inventory_hostname }}.tar.gz"
    flat: true
