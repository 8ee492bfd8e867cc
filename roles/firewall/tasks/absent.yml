---
- name: Disable the firewall unit
  ansible.builtin.command:
    argv: [systemctl, disable, --now, "{{ __firewall_unit }}.service"]
  register: __firewall_disabled
  changed_when: __firewall_disabled.rc == 0
  failed_when: __firewall_disabled.rc not in [0, 1] # 1: there is no such unit

- name: Remove the rules
  ansible.builtin.command:
    argv: [nft, delete, table, inet, aurora_cluster]
  environment: {PATH: "{{ __firewall_path }}"}
  register: __firewall_deleted
  changed_when: __firewall_deleted.rc == 0
  failed_when:
    - __firewall_deleted.rc != 0
    - __firewall_deleted.rc != 2 or __firewall_deleted.stderr | length > 0 # 2 without output: nft is not installed
    - "'No such file or directory' not in __firewall_deleted.stderr"

- name: Remove the firewall files
  aurora.cluster.component_files:
    state: absent
    paths: "{{ [__firewall_rules] + __firewall_units | aurora.cluster._file_paths }}"

- name: Reload systemd
  ansible.builtin.systemd_service:
    daemon_reload: true
