---
# How values have to look, beyond the type that a role's spec tells. Of the patterns of variables' names, the first that fits counts.
# `value` is a regular expression for the text or number, for each item of a list, or for each value of a dictionary, and `is` says it in words;
# `name` and `name_is` are the same for a dictionary's names. With `lists`, a value of a dictionary may be a list of them; one that is `secret`
# or `hidden` is not shown, and a secret must be text. Python's rules hold, where (?!…) refuses what begins like that.
# `shortest` makes the value a Prometheus duration of at least that length. A role's variable gets `commas` and `text` (see variables.yml) here.
- variables: ["*_package_name"]
  value: "[a-z0-9][a-z0-9+.-]+"
  is: the name of a Debian package
- variables: ["*_package_version"]
  value: "[0-9*][A-Za-z0-9.+:~*-]*"
  is: a Debian package version, such as 1.11.0-8, or a pattern, such as 1.11.*
- variables: ["*_package_dependencies"]
  value: "[a-z0-9][a-z0-9+.:-]+([=/]\\S+)?"
  is: the name of a Debian package, or a name and a version, such as nginx=1.22.*
- variables: [aurora_scheduler_release]
  value: "(\\d+(\\.\\d+){2}([-+~][A-Za-z0-9.]+)?)?"
  is: a full release number, such as 0.25.0
- variables: [aurora_scheduler_release_url]
  value: "https?://[^\\s]+"
  is: a URL, such as https://mirror.example.org/aurora

# systemd, the shell and Java would take apart what has a blank.
- variables: ["*_archive_directory"]
  value: "(/+[^/\\s\"'$%\\\\]+)+"
  is: an absolute directory path with no spaces, quotes, $, % or trailing slash
- variables: [zookeeper_data_log_dir, aurora_scheduler_java_home]
  value: "((/+[^/\\s\"'$%\\\\]+)+/*)?"
  is: &path an absolute path on the machine with no spaces, quotes, $ or %
- variables:
    - "*_work_dir"
    - "*_program"
    - zookeeper_java
    - "zookeeper_*_dir*"
    - aurora_scheduler_log_file_path
    - aurora_scheduler_backup_dir
    - aurora_scheduler_executor_path
    - devtools_slave_root
    - devtools_clusters_file
  value: "(/+[^/\\s\"'$%\\\\]+)+/*"
  is: *path
- variables: [aurora_cluster_builds, aurora_cluster_secrets_directory]
  value: "([/~][^$]*)?"
  is: an absolute path on the controller (you can start it with {{ inventory_dir }})

- variables: [zookeeper_user, zookeeper_group, mesos_master_user, mesos_master_group, aurora_scheduler_user, aurora_scheduler_group]
  value: "[A-Za-z_][A-Za-z0-9_.-]*"
  is: a valid user or group name
- variables: [cluster_monitoring_data_dir]
  value: "(/+[^/\\s\"'$%\\\\]+)+/*"
  is: *path
- variables: [cluster_monitoring_retention]
  shortest: 2h
- variables: [cluster_monitoring_interval]
  shortest: 1ms
# An address is ops@example.org, Ops <ops@example.org> or "Doe, Jo" <jo@example.org>.
- variables: [cluster_monitoring_alerts_to]
  value: '(?x) | https?://\S+ | (([^@\s<>,:;"]+ @ [^@\s<>,:;"/]+
    | ("[^"]*"\s* | [^<>@,:;"]*) <[^@\s<>,:;"]+ @ [^@\s<>,:;"/]+>) \s* (,\s*|$))+'
  is: email addresses with commas between them, an Alertmanager webhook URL, or a list of both
  secret: true
- variables: [cluster_monitoring_mail_from]
  value: '(?x) (("[^"]*"\s* | [^<>@,:;"]*) (<))? [^@\s<>,:;"]+ @ [^@\s<>,:;"/]+ (?(3)>|)'
  is: an email address, such as prometheus@example.org or Prometheus <prometheus@example.org>
- variables: [cluster_monitoring_mail_server]
  value: "[^\\s:/]+:[0-9]+"
  is: a host and port, such as localhost:25
- variables: ["cluster_balancer_*_timeout", backup_pause_timeout, status_timeout]
  value: "0*[1-9]\\d{0,5}"
  is: a number of seconds from 1 to 999999
- variables: [aurora_cluster_lock_timeout, cluster_balancer_stop_wait]
  value: "\\d+"
  is: a number of seconds
- variables: [cluster_balancer_addresses, cluster_balancer_proxy_cidrs]
  commas: true
- variables: [update_machines_until]
  value: "(([01]?[0-9]|2[0-3]):[0-5][0-9])?"
  is: a time from 00:00 to 23:59, in quotes
- variables: ["*_hostname"]
  value: "[A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?"
  is: a host name or address that other machines can use to reach this one
# It is the first part of a job's key, cluster/role/environment/name.
- variables: [aurora_scheduler_cluster_name, devtools_cluster_name]
  value: "[A-Za-z0-9_.-]+"
  is: a name that contains only ASCII letters, digits, '.', '_' and '-'

# It names the block in the hosts files too.
- variables: [aurora_cluster_name, hosts_block]
  value: "[A-Za-z0-9][A-Za-z0-9_.-]{0,62}"
  is: a name of at most 63 characters that starts with a letter or digit and contains only ASCII letters, digits, '.', '_' and '-'

# A password may be in them.
- variables: [mesos_master_zk]
  value: "zk://([^@/\\s]+@)?[\\w.-]+:\\d+(,[\\w.-]+:\\d+)*(/[^/\\s]+)+"
  is: in the form zk://host:2181,host:2181/path
  secret: true
- variables: [mesos_slave_master, aurora_scheduler_mesos_master_address]
  value: "zk://([^@/\\s]+@)?[\\w.-]+:\\d+(,[\\w.-]+:\\d+)*(/[^/\\s]+)+|[\\w.-]+:\\d+"
  is: in the form zk://host:2181,host:2181/path, or host:5050 for a master without ZooKeeper
  secret: true
- variables: [aurora_scheduler_zk_endpoints, aurora_cluster_zookeeper]
  value: "[\\w.-]+:\\d+(,[\\w.-]+:\\d+)*"
  is: in the form host:2181,host:2181
- variables: [devtools_zk]
  value: "[\\w.-]+(,[\\w.-]+)*"
  is: a comma-separated list of hosts without ports (set the port in devtools_zk_port)
- variables: [aurora_scheduler_serverset_path, aurora_scheduler_log_zk_group_path, devtools_scheduler_zk_path]
  value: "(/[^/\\s]+)+"
  is: a ZooKeeper path, such as /aurora/scheduler

- variables: [zookeeper_tick_time, zookeeper_init_limit, zookeeper_sync_limit, mesos_slave_ready_timeout, "*_health_timeout"]
  value: "0*[1-9]\\d*"
  is: a positive integer
- variables: [mesos_slave_drain_timeout, mesos_slave_drain_wait]
  value: "\\d+"
  is: a number of seconds
# The controller takes up to 10 seconds to come in, and something has to be left for a slow one.
- variables: [firewall_undo_after]
  value: "0*([2-9]\\d|[1-9]\\d{2,})"
  is: at least 20 seconds
# A task may take 70 s more to stop. Schedulers give up a task that takes five minutes (transient_task_state_timeout).
- variables: [mesos_slave_stop_delay]
  value: "0*(\\d{1,2}|1[01]\\d|120)"
  is: a number of seconds from 0 to 120
- variables: [mesos_slave_finish_timeout]
  value: "0*(1?\\d{1,2}|200)"
  is: a number of seconds from 0 to 200
- variables: [zookeeper_id]
  value: "0*([1-9]\\d?|1\\d\\d|2[0-4]\\d|25[0-5])"
  is: a number from 1 to 255
- variables: [mesos_slave_serial]
  value: "0*[1-9]\\d*|0*[1-9]\\d*(\\.\\d+)?%"
  is: a positive integer, a percentage such as 25%, or a list of these
- variables: [firewall_public_ports]
  value: "\\d+(-\\d+)?"
  is: a port, or a range such as 31000-32000
  commas: true
- variables: ["*_admin_cidrs", "*_peer_cidrs", "*_team_cidrs"]
  commas: true

- variables: [mesos_slave_attributes]
  name: "[^:;{}\\s]+"
  name_is: a name without spaces, colons, semicolons or braces
  value: >-
    (?x) \[ \s* \d+\s*-\s*\d+ (\s*,\s* \d+\s*-\s*\d+)* \s* \]
    | ( [^;\n(){}\[\]] | \( ( [^;\n(){}\[\]] | \( [^;\n(){}\[\]]* \) )* \) )+
  is: a number, a quoted range such as "[1-5]", or one line of text with balanced parentheses and no semicolons, braces or square brackets
- variables: [mesos_slave_resources]
  name: "[^:;{}\\s]+"
  name_is: a name without spaces, colons, semicolons or braces
  value: "\\d+(\\.\\d+)?|\\[\\s*\\d+\\s*-\\s*\\d+(\\s*,\\s*\\d+\\s*-\\s*\\d+)*\\s*\\]|\\{[^:;{}]+\\}"
  is: a number without a unit (memory and disk are in MB), a quoted range such as "[31000-32000]", or a quoted set such as "{a,b}"

# What the role sets itself has a variable of its own.
- variables: ["mesos_*_environment"]
  name: "(?!MESOS_)[A-Za-z_]\\w*"
  name_is: an environment variable name that does not start with MESOS_ (set Mesos flags in mesos_master_options or mesos_slave_options)
  value: "[^\\n]*"
  is: one line of text, a number or a boolean
  hidden: true
- variables: ["*_environment"]
  name: "(?!(AURORA_FLAGS|JAVA_HOME|JAVA_OPTS|JAVA_OPTIONS)$)[A-Za-z_]\\w*"
  name_is: the name of an environment variable that the role does not already set through its *_options, *_java_options or *_java_home variables
  value: "[^\\n]*"
  is: one line of text, a number or a boolean
  hidden: true
- variables: ["*_unit_options", "*_unit_section"]
  name: "(?!(User|Group|ExecStart)$)[A-Z][A-Za-z0-9]*"
  name_is: the name of a systemd setting other than User, Group or ExecStart, which are set by the role
  value: "[^\\n]*"
  is: one line of text, a number, a boolean, or a list of these
  lists: true
  hidden: true

# The cluster's own logins have other passwords on the machines that ask with them, so nobody could log in any more.
- variables: ["*_credentials"]
  name: "(?!(operator|agent|aurora)$)[^:\\x00-\\x1f]+"
  name_is: a name without colons, other than the built-in names operator, agent and aurora (set their passwords in aurora_cluster_secrets)
  value: "[^\\n]+"
  is: a single-line password in quotes
  secret: true
# Shiro takes a line apart at what it takes for separators, and goes on after a backslash at its end.
- variables: [aurora_scheduler_users]
  name: "(?!operator$)\\w[\\w.@+-]*"
  name_is: a user name (letters, digits and . @ + _ - only) other than operator, whose password is set in aurora_cluster_secrets
  value: >-
    (?x) (?! .*\\\s*$ ) ( "(?!\s)([^"\x00-\x1f\x7f-\x9f\u2028\u2029]|"")+(?<!\s)" | [^\s=:",][^",\x00-\x1f\x7f-\x9f\u2028\u2029]* )
    ( ,\s* [^\s",][^",\x00-\x1f\x7f-\x9f\u2028\u2029]* )*
  is: >-
    a single line in the form 'PASSWORD' or 'PASSWORD, ROLE'; if the password contains a comma or starts with '=' or ':', enclose it in double quotes
    and write any double quote inside it twice
  secret: true
- variables: [aurora_scheduler_roles]
  name: "(?!admin$)\\w[\\w.@+-]*"
  name_is: a role name (letters, digits and . @ + _ - only) other than admin, which already has all permissions
  value: "[^\\s=:][^\\x00-\\x1f\\\\]*"
  is: >-
    a comma-separated list of Shiro permissions, such as thrift.AuroraSchedulerManager:*:www-data
- variables: [aurora_cluster_logins]
  name: "(?a)(?!(operator|True|False)$)\\w[\\w.@+-]*"
  name_is: a user name (ASCII letters, digits and . @ + _ - only) other than operator; put yes, no, on and off in quotes
  value: '(?!\s)[^\x00-\x1f\x7f-\x9f\u2028\u2029\ud800-\udfff]+(?<!\s)'
  is: a single-line password in quotes, without spaces or a line break at either end
  secret: true
# A role is the name of a Unix user, and Shiro ignores case.
- variables: [aurora_cluster_job_roles]
  name: "(?!root$)[a-z_][a-z0-9_-]{0,30}"
  name_is: a user name other than root, with at most 31 lowercase letters, digits, '_' and '-', that does not start with a digit or '-'
- variables: ["aurora_cluster_job_roles.*.uid"]
  value: "(?!65535$)([1-9]\\d{0,8}|1\\d{9})"
  is: a user id from 1 to 1999999999, other than 65535
- variables: ["aurora_cluster_job_roles.*.secrets"]
  name: "(?a)(?!(True|False)$)\\w[\\w.-]{0,199}"
  name_is: a file name of ASCII letters, digits, '.', '_' and '-' that does not start with '.' or '-'; put yes, no, on and off in quotes
  value: "(?s).*"
  is: a string (put it in quotes)
  secret: true
- variables: ["aurora_cluster_job_roles.*.directories"]
  value: "([\\w.-]+:)?(/+(?!\\.\\.?(/|$))[^/\\s\"'$%\\\\\\x00]+)+/*"
  is: an absolute path on the agents with no spaces, quotes, $, % or '..'. For one agent, write AGENT:PATH
# Mesos passes over an action that it does not know, and everybody may do what it was to forbid.
- variables: [mesos_master_acls]
  name: >-
    (?x) permissive | register_(frameworks|agents) | run_tasks | teardown_frameworks | (un)?reserve_resources | (create|destroy|resize)_volumes
    | (create|destroy)_(block|mount)_disks | destroy_raw_disks | update_weights | (get|update)_quotas | get_endpoints | set_log_level | prune_images
    | view_(frameworks|tasks|executors|roles|flags|containers|standalone_containers|resource_providers) | access_(sandboxes|mesos_logs)
    | (launch|kill|wait|remove)_standalone_containers | (kill|wait|remove)_nested_containers | attach_containers_(input|output)
    | launch_nested_(containers|container_sessions)_(as_user|under_parent_with_user) | (update|get)_maintenance_schedules
    | (start|stop)_maintenances | get_maintenance_statuses | (drain|deactivate|reactivate)_agents | mark_(agents|resource_providers)_gone
    | modify_resource_provider_configs
  name_is: a Mesos ACL action (such as register_frameworks) or 'permissive'
# What a URL is, proxies.py says.
- variables: [aurora_cluster_proxy]
  name: "(?i)(http|https|ftp|all|no)_proxy"
  name_is: http_proxy, https_proxy or no_proxy
  value: "[^\\n]*"
  is: one line of text
- variables: [hosts_domain]
  value: "([\\w-]+(\\.[\\w-]+)*)?"
  is: a domain name without spaces, such as example.org

- variables: ["*_java_options"]
  value: "(?s)(?!.*(^|\\s)-Xm[nsx](?!(\\d+[kKmMgGtT]|\\d{7,})(\\s|$)))\\s*([-@].*)?"
  is: Java options that start with a hyphen, with memory sizes in the form -Xmx512m
- variables: [mesos_master_options, mesos_slave_options]
  name: "(?!ip$).*"
  name_is: removed, because the daemon listens on the machine's cluster_address
# The last three are properties of Java, which ZooKeeper looks for under their bare names, and puts "zookeeper." before what it reads in zoo.cfg.
- variables: [zookeeper_options]
  name: "(?!server\\.|jute\\.|readonlymode\\.|znode\\.)\\w[\\w.-]*"
  name_is: a zoo.cfg setting other than a server entry (these come from the zookeeper group) or a Java system property (set these in
    zookeeper_java_options, for example -Djute.maxbuffer=4194304)
