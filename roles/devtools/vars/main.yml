---
# What this component is, for the entry points of _common that look and configure.
__devtools_about:
  component: devtools
  title: the Aurora clients
  directories:
    - path: "{{ devtools_clusters_file | dirname }}"
  files:
    - path: "{{ devtools_clusters_file }}"
      template: clusters.json.j2
      form: json
  netrc: "{{ _common_netrc if _common_secured else '' }}" # root's login
  links: "{{ ['/usr/local/bin/aurora', '/usr/local/bin/aurora-admin'] if devtools_install_method == 'archive' else [] }}"
  programs:
    - install_method: "{{ devtools_install_method }}"
      package: "{{ devtools_package_name }}"
      version: "{{ devtools_package_version }}"
      dependencies: "{{ devtools_package_dependencies }}"
      directory: "{{ devtools_archive_directory }}"
      checksum: "{{ devtools_archive_checksum }}"
      url: "{{ devtools_archive_url }}"

# How the agents run images.
__devtools_images: "{{ hostvars | aurora.cluster._agents_images(groups) }}"

# By these the client tells when a scheduler's name leads to another cluster's machine.
__devtools_schedulers: "{{ hostvars | aurora.cluster._scheduler_addresses(groups) }}"

# What the schedulers lack, if a user's play applies the role. A playbook has left that with the schedulers' machines.
__devtools_answers: "{{ _common_schedulers.results | default([]) if _run_rollout is undefined else [] }}"
__devtools_lacking: "{{ __devtools_answers | aurora.cluster._held_back(hostvars, [], false) }}"

# The ZooKeeper in which the schedulers elect their leader.
__devtools_endpoints: "{{ hostvars | aurora.cluster._scheduler_endpoints(groups) }}"

# For whom playbooks/client_settings.yml writes settings.
__devtools_login: "{{ 'client_settings_login' | aurora.cluster._read }}"
__devtools_password: "{{ _common_secrets.operator if __devtools_login == 'operator' else ('aurora_cluster_logins' | aurora.cluster._read)[__devtools_login] }}"
