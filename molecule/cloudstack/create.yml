---
- name: A cloud
  ansible.builtin.import_playbook: double.yml

- name: Another cluster of the same name, and three attempts that fail
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
  tasks:
    # In this zone, the double puts no real machines behind its instances. A play that took them in would fail.
    - name: Create the cluster of another project
      aurora.cluster.cloudstack_instances:
        endpoint: "{{ instances_cloudstack_endpoint }}"
        key: "{{ instances_cloudstack_key }}"
        secret: "{{ instances_cloudstack_secret }}"
        project: green
        cluster: "{{ instances_cloudstack_cluster }}"
        key_pair:
          name: aurora-cluster-{{ instances_cloudstack_cluster }}
          public_key_file: "{{ instances_cloudstack_public_key_file }}"
        machines:
          - {name: control, groups: [zookeeper, mesos_master], zone: advanced-sg, offering: Medium, template: Debian 13}
          - {name: agent, groups: [mesos_slave], zone: advanced-sg, offering: Medium, template: Debian 13}

    - name: Keep what the cloud has now, for the tests
      ansible.builtin.copy:
        src: "{{ double_directory }}/state.json"
        dest: "{{ double_directory }}/state-before.json"
        mode: "0600"

    - name: Allow the user one volume for each machine
      ansible.builtin.command:
        argv: [cs, updateResourceLimit, account=alice, resourcetype=2, "max={{ instances_cloudstack_machines | length }}"]
      environment:
        CLOUDSTACK_ENDPOINT: "{{ instances_cloudstack_endpoint }}"
        CLOUDSTACK_KEY: admin-key
        CLOUDSTACK_SECRET: admin-secret
      changed_when: true

    - name: Ask three times for an agent that no host can hold
      ansible.builtin.command:
        argv: [ansible-playbook, -i, "{{ playbook_dir }}/inventory", aurora.cluster.provision, -e, agent_offering=Huge]
      loop: [1, 2, 3]
      register: __attempt
      changed_when: true
      failed_when: __attempt.rc == 0 or 'insufficient capacity' not in __said or 'stays stopped' not in __said
      vars:
        __said: "{{ __attempt.stdout.split() | join(' ') }}"
