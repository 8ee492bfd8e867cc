---
# Where the clients come from: package, archive or none.
devtools_install_method: package
devtools_package_name: aurora-tools
devtools_package_version: 0.22.0+embedded22
devtools_package_dependencies: []
devtools_package_source: "{{ aurora_cluster_packages | default({}) }}"
devtools_archive_url: "{{ aurora_cluster_builds | default('') | aurora.cluster.built('aurora-tools', 'url') }}"
devtools_archive_checksum: "{{ aurora_cluster_builds | default('') | aurora.cluster.built('aurora-tools', 'checksum') }}"
devtools_archive_directory: /opt/aurora-tools

devtools_cluster_name: "{{ hostvars | aurora.cluster._scheduler_cluster_name(groups, aurora_cluster_name | default('example')) }}"
# How the client finds the scheduler that leads.
devtools_zk: "{{ __devtools_endpoints | regex_replace(':\\d+') }}"
devtools_zk_port: "{{ __devtools_endpoints | regex_replace('^[^:]+:|,.*') }}"
devtools_scheduler_zk_path: "{{ hostvars | aurora.cluster.setting(groups, 'aurora_scheduler_serverset_path') }}"
devtools_slave_root: "{{ hostvars | aurora.cluster.setting(groups, 'mesos_slave_work_dir') }}"
# How the agents run images (mesos_slave_images); empty leaves it to scheduler and agents, as upstream's client does.
devtools_images: "{{ __devtools_images }}"

# The file is ours alone: further clusters belong in ~/.aurora/clusters.json, which the client reads after it.
devtools_clusters_file: /etc/aurora/clusters.json

# Seconds until a client must find the scheduler that leads.
devtools_health_timeout: 30
