---
# Ansible ignores a misspelt option, and the playbook would use the default.
- name: Check the names and values of the options
  ansible.builtin.fail:
    msg: |-
      Nothing has been changed. These variables are invalid:
      {% for problem in _run_problems %}
      - {{ problem }}
      {% endfor %}
  vars:
    _run_problems: "{{ hostvars | aurora.cluster._option_problems(groups) }}"
  when: _run_problems | length > 0
  run_once: true
