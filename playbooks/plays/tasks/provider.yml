---
- name: Find the provider roles
  ansible.builtin.find:
    paths: "{{ playbook_dir }}/../roles"
    patterns: instances_*
    file_type: directory
  register: __providers

- name: Fail if the inventory has no valid provider
  ansible.builtin.fail:
    msg: >-
      Nothing has been changed. aurora_cluster_provider
      {{ '(' ~ aurora_cluster_provider ~ ') is invalid' if aurora_cluster_provider | default('', true) else 'is not set' }}. To create machines, set this
      variable (in the inventory group "all") to one of {{ __names | join(', ') }}. Existing machines do not need a provider: continue with aurora.cluster.site.
  when: aurora_cluster_provider | default('') not in __names
  vars:
    __names: "{{ __providers.files | map(attribute='path') | map('basename') | map('regex_replace', '^instances_', '') | sort }}"
