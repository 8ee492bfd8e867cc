---
- name: Check this computer and the requested machines
  ansible.builtin.command:
    argv: ["{{ __instances_local_python }}", "{{ role_path }}/files/check_host.py"]
    stdin: "{{ __wish | to_json }}"
  vars:
    __wish:
      directory: "{{ instances_local_directory }}"
      subnet: "{{ instances_local_subnet }}"
      bridge: "{{ __instances_local_bridge }}"
      cache: "{{ instances_local_cache_address }}"
      machines: "{{ __instances_local_machines }}"
      mirror: "{{ instances_local_mirror }}"
      packages: "{{ __instances_local_host_packages }}"
      settings: "{{ __instances_local_apt_settings }}"
      paths: "{{ __instances_local_directories | map(attribute='path')
        + [instances_local_directory, '/sys/class/net/' ~ __instances_local_bridge] }}"
  register: __instances_local_check
  changed_when: false
  check_mode: false

- name: Record the result
  ansible.builtin.set_fact:
    __instances_local_answer: "{{ __instances_local_check.stdout | from_json }}"

- name: Fail if the machines cannot run
  ansible.builtin.fail:
    msg: |-
      Machine set {{ instances_local_cluster }} cannot run on this computer. Nothing was changed.
      {% for problem in __instances_local_answer.problems %}
      - {{ problem }}
      {% endfor %}
  when: __instances_local_answer.problems | length > 0

- name: Report differences from the inventory
  ansible.builtin.debug:
    msg: "{{ __instances_local_answer.notes + __unwanted }}"
  vars:
    __unwanted: "{{ __instances_local_answer.extra | product([__advice]) | map('join', ' ') | list }}"
    __advice: is no longer in the inventory. It was not changed; destroy.yml removes it with the rest of its set.
  when: (__instances_local_answer.notes + __instances_local_answer.extra) | length > 0
