---
# What this component is, for the entry points of _common that look and configure.
__devtools_about:
  component: devtools
  title: the Aurora clients
  directories: "{{ {devtools_clusters_file | dirname: {'owner': 'root', 'group': 'root', 'mode': '0755'}} }}"
  files: "{{ {devtools_clusters_file: {'content': lookup('ansible.builtin.template', 'clusters.json.j2'), 'owner': 'root', 'group': 'root', 'mode': '0644',
    'form': 'json'}} }}"
  links: "{{ ['/usr/local/bin/aurora', '/usr/local/bin/aurora-admin'] if devtools_install_method == 'archive' else [] }}"
  programs: "{{ devtools_install_method | aurora.cluster.programs(devtools_package_name, devtools_package_version, devtools_package_dependencies,
    devtools_archive_directory, devtools_archive_checksum, devtools_archive_url) }}"

# Of agents elsewhere, and of those whose own flags bring images, nothing is known here.
__devtools_agent_options: "{{ hostvars | aurora.cluster.setting(groups, 'mesos_slave_options') }}"
__devtools_images: "{{ '' if groups['mesos_slave'] | default([]) | length == 0 or 'image_providers' in __devtools_agent_options
  or 'containerizers' in __devtools_agent_options else hostvars | aurora.cluster.setting(groups, 'mesos_slave_images') }}"

# By these the client tells when a scheduler's name leads to another cluster's machine.
__devtools_schedulers: "{{ hostvars | aurora.cluster._scheduler_addresses(groups) }}"

# The ZooKeeper in which the schedulers elect their leader: what they are told, else the cluster's.
__devtools_endpoints: "{{ (groups['aurora_scheduler'] | default([]) | map('extract', hostvars, 'aurora_scheduler_zk_endpoints')
  | select('defined') | first | default('')) or (groups['zookeeper'] | default([]) | aurora.cluster.zk_endpoints(hostvars)) }}"

# For whom playbooks/client_settings.yml writes settings.
__devtools_login: "{{ 'client_settings_login' | aurora.cluster._read }}"
__devtools_password: "{{ _common_secrets.operator if __devtools_login == 'operator' else ('aurora_cluster_logins' | aurora.cluster._read)[__devtools_login] }}"
