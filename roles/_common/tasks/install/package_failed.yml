---
- name: "Report the installation failure: {{ _common_package_name }}"
  ansible.builtin.fail:
    msg: >-
      {{ inventory_hostname }}: failed to install the {{ _common_component }} package {{ _common_package_name }} {{ _common_package_version }}
      ({{ _common_component }}_package_name, {{ _common_component }}_package_version) from
      {{ _common_source_place | aurora.cluster._show_address if _common_source_place else 'the configured apt sources' }}:
      {{ [ansible_failed_result.msg | default(ansible_failed_result), ansible_failed_result.response | default('')] | select | join(': ') }}.
      {% if ansible_failed_result.elsewhere | default(ansible_failed_result | string is not search('No space left|No usable temporary directory')) %}
      Set {{ _common_component }}_package_source to a source that has the package, or change {{ _common_component }}_install_method (see the role's README).
      {%- else %}
      {{ ansible_failed_result.remedy | default('Fix the problem on the machine') }}, and run the same command again.
      {%- endif %}
  vars:
    _common_source_place: "{{ _common_package_source.url | default(_common_package_source.deb) | default(_common_package_source.directory) | default('') }}"
