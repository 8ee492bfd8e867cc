---
# Operations import this after plan.yml. Each component follows the components that it needs.
- name: Deploy ZooKeeper
  ansible.builtin.import_playbook: deploy_zookeeper.yml

- name: Keep the newer records of one-off jobs
  ansible.builtin.import_playbook: restore_records.yml
  when: _run_keeps_records | default(false)

- name: Deploy the Mesos masters
  ansible.builtin.import_playbook: deploy_masters.yml

- name: Deploy the Mesos agents
  ansible.builtin.import_playbook: deploy_agents.yml
  when: not _run_without_agents | default(false) # see hold_tasks.yml

- name: Deploy the Aurora schedulers
  ansible.builtin.import_playbook: deploy_schedulers.yml

- name: Deploy the load balancers
  ansible.builtin.import_playbook: deploy_balancers.yml
