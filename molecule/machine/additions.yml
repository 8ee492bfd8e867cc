---
# What this scenario adds to README's inventory, as group_vars/all.yml.
ansible_ssh_common_args: -F ../ssh/config
mesos_slave_work_dir: /srv/data/agent
aurora_cluster_write_secrets: true # the scenario may run with CI set
# For a machine without KVM on a busy computer.
ansible_timeout: 120
hello_world_timeout: 900
mesos_slave_options: {executor_registration_timeout: 10mins}
# For tests/test_teams_apart.py.
aurora_cluster_job_roles: {shop: {uid: 2001, secrets: {database: shop-database-4711}}}
