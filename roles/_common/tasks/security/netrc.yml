---
- name: Write the Aurora scheduler credentials to root's ~/.netrc
  aurora.cluster.component_files:
    netrc: _common_netrc
  when: _common_secured
