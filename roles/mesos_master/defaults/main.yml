---
# Where the programs come from: package, archive or none.
mesos_master_install_method: package
mesos_master_package_name: "{{ aurora_cluster_mesos_distribution | default('apache') | aurora.cluster._mesos('package') }}"
mesos_master_package_version: "{{ aurora_cluster_mesos_distribution | default('apache') | aurora.cluster._mesos('version') }}"
mesos_master_package_dependencies: []
mesos_master_package_source: "{{ aurora_cluster_mesos_packages
  | default(aurora_cluster_mesos_distribution | default('apache') | aurora.cluster._mesos_archive(_common_machine.system | default(none)), true)
  | default(aurora_cluster_packages | default({}), true) }}"
mesos_master_archive_url: "{{ aurora_cluster_builds | default('') | aurora.cluster.built('mesos', 'url') }}"
mesos_master_archive_checksum: "{{ aurora_cluster_builds | default('') | aurora.cluster.built('mesos', 'checksum') }}"
mesos_master_archive_directory: /opt/mesos

mesos_master_program: "{{ mesos_master_archive_directory ~ '/sbin' if mesos_master_install_method == 'archive'
  else aurora_cluster_mesos_distribution | default('apache') | aurora.cluster._mesos('programs') }}/mesos-master"
mesos_master_user: mesos
mesos_master_group: "{{ mesos_master_user }}"
mesos_master_work_dir: /var/lib/mesos/master
mesos_master_port: 5050
# The name others reach this master by, in its own pages too.
mesos_master_hostname: "{{ inventory_hostname }}"
# The cluster's name in the web interface.
mesos_master_cluster: "{{ aurora_cluster_name | default('example') }}"
mesos_master_zk: "{{ groups['zookeeper'] | default([]) | aurora.cluster.zk_url('/mesos', hostvars) }}"
# A majority of all masters, those outside --limit too.
mesos_master_quorum: "{{ groups['mesos_master'] | default([inventory_hostname], true) | aurora.cluster.quorum }}"
# Who may do what, as Mesos' ACLs: action to a list of rules. Empty for everything that a login allows.
mesos_master_acls: {}
# Further logins of a secured cluster, principal to password: other frameworks, and people.
mesos_master_credentials: {}
# Every other flag of the master, name to value.
mesos_master_options: {}
# Flags that a Mesos other than 1.11.0 knows besides.
mesos_master_extra_flags: []
# Every other setting of the unit's [Service] and [Unit] sections, name to value or list of values.
mesos_master_unit_options: {}
mesos_master_unit_section: {}
# Further environment of the daemon, name to value.
mesos_master_environment: {}
# Files to bring along, path on the machine to content or src, owner, group and mode; a changed one restarts the daemon.
mesos_master_files: {}
# What to do with settings found in /etc/mesos and /etc/mesos-master, which the wrapper of upstream's packages reads
# and our unit does not: refuse or ignore.
mesos_master_wrapper_settings: refuse

# Seconds until a master must answer and know who leads.
mesos_master_health_timeout: 120
