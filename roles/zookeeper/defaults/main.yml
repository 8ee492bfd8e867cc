---
# Where the programs come from: package, archive or none.
zookeeper_install_method: package
# Debian's package of the server without its desktop tools. A Debian release carries one version.
zookeeper_package_name: libzookeeper-java
zookeeper_package_version: 3.*
zookeeper_package_dependencies: [default-jre-headless]
zookeeper_package_source: {}
zookeeper_archive_url: ""
zookeeper_archive_checksum: ""
zookeeper_archive_directory: /opt/zookeeper

zookeeper_java: /usr/bin/java
zookeeper_java_options: -Xms128m -Xmx256m
# Debian's zookeeper.jar names neither a logger, without which the server logs nothing, nor what its TLS is made of.
zookeeper_classpath: >-
  {{ zookeeper_archive_directory ~ '/lib/*' if zookeeper_install_method == 'archive'
  else '/usr/share/java/' ~ ['zookeeper', 'slf4j-log4j12', 'log4j-1.2', 'netty-buffer', 'netty-codec', 'netty-common', 'netty-handler', 'netty-resolver',
  'netty-transport'] | join('.jar:/usr/share/java/') ~ '.jar' }}

# Which member of the ensemble this is, 1 to 255. A lone server needs none.
zookeeper_id: 1
zookeeper_client_port: 2181
# With the level tls, logins go to this port; 0 turns it off.
zookeeper_tls_port: 2191
zookeeper_peer_port: 2888
zookeeper_election_port: 3888

zookeeper_user: zookeeper
zookeeper_group: "{{ zookeeper_user }}"
zookeeper_config_directory: /etc/zookeeper/cluster
zookeeper_data_dir: /var/lib/zookeeper
# A disk of its own for the transaction log; empty to keep it with the snapshots.
zookeeper_data_log_dir: ""
zookeeper_tick_time: 2000
zookeeper_init_limit: 10
zookeeper_sync_limit: 5
# Every other setting of zoo.cfg, name to value.
zookeeper_options: {}
# Every other setting of the unit's [Service] and [Unit] sections, name to value or list of values.
zookeeper_unit_options: {}
zookeeper_unit_section: {}
# Further environment of the server, name to value.
zookeeper_environment: {}
# Files to bring along, path on the machine to content or src, owner, group and mode; a changed one restarts the server.
zookeeper_files: {}

# Seconds until a member must serve.
zookeeper_health_timeout: 120

# For Marathon, Kafka or a second cluster.
zookeeper_open_root: false
