---
# After look.yml: each component's turn, as one needs the other. site.yml says the same at length, because its tags have to stand beside each.
- name: ZooKeeper
  ansible.builtin.import_playbook: ensemble.yml
  vars:
    _run_component: zookeeper
    _run_title: ZooKeeper

- name: Mesos masters
  ansible.builtin.import_playbook: ensemble.yml
  vars:
    _run_component: mesos_master
    _run_title: Mesos masters

- name: Mesos agents
  ansible.builtin.import_playbook: agents.yml

- name: Aurora schedulers
  ansible.builtin.import_playbook: ensemble.yml
  vars:
    _run_component: aurora_scheduler
    _run_title: Aurora schedulers

- name: Other services
  ansible.builtin.import_playbook: services.yml
