---
# Ends _deploy.yml, and also runs after a plan without work. So no task here may start the daemon.
- name: Check the health of the ZooKeeper server
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/health.yml"

# Before the masters and the schedulers start: with the data may have come passwords of another time.
- name: Set the ACLs of the cluster's znodes
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/_znodes.yml"
