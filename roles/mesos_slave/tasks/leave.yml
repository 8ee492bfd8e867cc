---
# The agents of a batch are drained together, so that none of their tasks moves to one that is drained next.
- name: Gather facts about the Mesos agent
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/look.yml"
  when: "'aurora_cluster_mesos_slave' not in ansible_facts | aurora.cluster._looks"

- name: Drain the agents in this batch
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/drain.yml"

- name: Stop the drained Mesos agent
  ansible.builtin.systemd_service:
    name: mesos-agent.service
    state: stopped
  when: "'mesos-agent.service' in ansible_facts['aurora_cluster_mesos_slave'].units"

- name: Deregister the agents in this batch
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/deregister.yml"

- name: Remove the old agent ID
  ansible.builtin.file:
    path: "{{ ansible_facts['aurora_cluster_mesos_slave'].settings.work_dir }}/meta/slaves/latest"
    state: absent
  when: ansible_facts['aurora_cluster_mesos_slave'].settings is not none

- name: Gather facts about the Mesos agent again
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/look.yml"
