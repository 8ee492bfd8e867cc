---
- name: Ask which user runs the tasks
  ansible.builtin.command: id -u
  register: __instances_local_user
  changed_when: false

- name: Refuse a user other than root
  ansible.builtin.fail:
    msg: Nothing was changed. Removing the machine set {{ instances_local_cluster }} needs root. Run the command with sudo.
  when: not ansible_check_mode and __instances_local_user.stdout != '0'

- name: Find the machines in the set
  ansible.builtin.find:
    paths: "{{ instances_local_directory }}/machines"
    file_type: directory
  register: __instances_local_found

- name: Report if there is nothing to destroy
  ansible.builtin.debug:
    msg: "Nothing to remove: the set {{ instances_local_cluster }} has no machines."
  when: __instances_local_found.files | length == 0

- name: Power the machines off
  aurora.cluster.local_processes:
    processes: "{{ __processes }}"
    state: stopped
  vars:
    __processes: "{{ __instances_local_found.files | map(attribute='path') | aurora.cluster._name_local_processes(instances_local_cluster) }}"

- name: Close SSH connections and remove leftover processes and cgroups
  ansible.builtin.command:
    argv:
      - "{{ __instances_local_python }}"
      - "{{ role_path }}/files/machine.py"
      - clean
      - --set={{ instances_local_cluster }}
      - --directory={{ instances_local_directory }}
    removes: "{{ instances_local_directory }}"

- name: Remove the bridge's firewall rules
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/_firewall.yml"
  vars:
    __instances_local_action: remove

- name: Remove the bridge
  ansible.builtin.command:
    argv: [ip, link, delete, dev, "{{ __instances_local_bridge }}"]
    removes: /sys/class/net/{{ __instances_local_bridge }}

- name: Remove the machine set's directory
  ansible.builtin.file:
    path: "{{ instances_local_directory }}"
    state: absent

- name: Stop the package cache if no machine sets remain
  ansible.builtin.command:
    argv:
      - "{{ __instances_local_python }}"
      - "{{ role_path }}/files/end_cache.py"
      - --lock={{ __instances_local_lock }}
      - --cache={{ __instances_local_cache_home }}
      - --address={{ instances_local_cache_address }}
  register: __instances_local_ended
  changed_when: __instances_local_ended.stdout | length > 0
