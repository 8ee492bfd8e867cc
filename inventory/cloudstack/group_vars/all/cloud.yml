---
aurora_cluster_provider: cloudstack

# Fill in these three. The first two can stay empty where CLOUDSTACK_KEY and CLOUDSTACK_SECRET, or cloudstack.ini, have them; to
# keep them here, encrypt them: ansible-vault encrypt_string --stdin-name instances_cloudstack_secret
instances_cloudstack_key: ""
instances_cloudstack_secret: ""
instances_cloudstack_public_key_file: ~/.ssh/id_ed25519.pub

# Your cloud's API, such as https://cloud.example.org/client/api. It can stay empty where CLOUDSTACK_ENDPOINT or cloudstack.ini has it.
instances_cloudstack_endpoint: ""

# What the machines are, and where you come from: the networks that may reach ssh and the web interfaces. Nobody else may.
instances_cloudstack_zone: zone1
instances_cloudstack_offering: Medium
instances_cloudstack_template: Debian 13
instances_cloudstack_admin_cidrs: []

# Without this, cloud-init may rewrite /etc/hosts at each boot, and a unit has to restore the names. It applies only to new machines.
instances_cloudstack_user_data: |
  #cloud-config
  manage_etc_hosts: false

# CLUSTER=name in the environment names another cluster beside the usual one. Its machines are called zookeeper1-name and so on.
instances_cloudstack_cluster: "{{ lookup('ansible.builtin.env', 'CLUSTER') | default('aurora', true) }}"
instances_cloudstack_known_hosts: ~/.ssh/aurora-cluster-{{ instances_cloudstack_cluster }}.known_hosts
machine_suffix: "{{ '' if instances_cloudstack_cluster == 'aurora' else '-' ~ instances_cloudstack_cluster }}"

# Each cluster has its own passwords and certificates: in .secrets, or with CLUSTER=blue in .secrets-blue.
aurora_cluster_secrets_directory: "{{ inventory_dir ~ '/.secrets' ~ machine_suffix if machine_suffix and not keeps_shared_secrets else '' }}"
# A cluster that an earlier release secured keeps .secrets. Its certificates there show that, but the level authentication has none.
keeps_shared_secrets: "{{ aurora_cluster_security | default('') == 'authentication'
  or [inventory_dir ~ '/.secrets/'] | product(instances_cloudstack_machines[:3] | map(attribute='name'), ['.crt'])
  | map('join') | select('ansible.builtin.exists') | length > 0 }}"

# The same six as on a computer of your own. A machine may have its own offering, zone, root_disk and so on.
instances_cloudstack_machines:
  - {name: "zookeeper1{{ machine_suffix }}", groups: [zookeeper]}
  - {name: "mesos-master{{ machine_suffix }}", groups: [mesos_master]}
  - {name: "mesos-slave1{{ machine_suffix }}", groups: [mesos_slave]}
  - {name: "mesos-slave2{{ machine_suffix }}", groups: [mesos_slave]}
  - {name: "aurora-scheduler{{ machine_suffix }}", groups: [aurora_scheduler]}
  - {name: "devtools1{{ machine_suffix }}", groups: [devtools]}
