---
# After _look.yml: each component's turn, as one needs the other. site.yml says the same at length, because its tags have to stand beside each.
- name: ZooKeeper
  ansible.builtin.import_playbook: _ensemble.yml
  vars:
    component: zookeeper
    title: ZooKeeper

- name: Mesos masters
  ansible.builtin.import_playbook: _ensemble.yml
  vars:
    component: mesos_master
    title: Mesos masters

- name: Mesos agents
  ansible.builtin.import_playbook: _agents.yml

- name: Aurora schedulers
  ansible.builtin.import_playbook: _ensemble.yml
  vars:
    component: aurora_scheduler
    title: Aurora schedulers

- name: Other services
  ansible.builtin.import_playbook: _services.yml
