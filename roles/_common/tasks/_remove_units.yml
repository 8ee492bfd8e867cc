---
- name: "Remove the systemd units for {{ _common_about.title }}"
  ansible.builtin.file:
    path: /etc/systemd/system/{{ item }}
    state: absent
  loop: "{{ _common_units }}"

- name: Reload systemd
  ansible.builtin.systemd_service:
    daemon_reload: true
