---
# An import writes nothing unless hosts_manage_controller is set. With -e hosts_state=absent the names go again, whatever it is set to.
- name: Update the hosts file on the controller
  # With `all`, the play has a host on which it can refuse a --limit.
  hosts: "{{ ('localhost,all' if __hosts_by_name else 'localhost' if __has_work else 'all:!all') | aurora.cluster._with_whole_values }}"
  connection: local
  gather_facts: false
  become: true
  strategy: ansible.builtin.linear
  vars:
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
    __hosts_by_name: "{{ _run_imported is undefined and 'hosts_controller' | aurora.cluster._is_called }}"
    # The play sees the command line and the variables of an import. Only hostvars has those of the inventory.
    __has_work: "{{ hostvars is not defined or __removing or __switched_on }}"
    __switched_on: "{{ 'hosts_manage_controller' | aurora.cluster._read or 'hosts_manage_controller' | aurora.cluster._read(hostvars.localhost) }}"
    __controller: "{{ hostvars.localhost.inventory_hostname }}" # an inventory may call it 127.0.0.1
    __removing: "{{ [hosts_state, hostvars.localhost.hosts_state] | select('defined') | reject('equalto', 'present') | length > 0 }}"
  tasks:
    - name: Refuse a --limit that leaves out the controller
      ansible.builtin.fail:
        msg: Nothing has been changed. --limit leaves out the controller, localhost. Run the playbook without --limit.
      when: __controller not in ansible_play_hosts_all
      run_once: true

    - name: Skip the machines
      ansible.builtin.meta: end_host
      when: inventory_hostname != __controller

    - name: Refuse a call that the inventory forbids
      ansible.builtin.fail:
        msg: Nothing has been changed. {{ __switch }} is false. To write the controller's hosts file, add -e {{ __switch }}=true.
      loop: [hosts_manage, hosts_manage_controller]
      loop_control: {loop_var: __switch}
      when:
        - __hosts_by_name and not __removing
        - __switch in hostvars.localhost and not __switch | aurora.cluster._read

    - name: Write the controller's hosts file
      ansible.builtin.import_role:
        name: aurora.cluster.hosts
        tasks_from: controller
