---
__instances_local_bridge: "{{ instances_local_cluster | aurora.cluster.local_bridge }}"
__instances_local_home: "{{ instances_local_directory | dirname }}"
__instances_local_cache_home: "{{ __instances_local_home }}/.package-cache"
__instances_local_lock: /run/aurora-cluster.lock
__instances_local_images: "{{ instances_local_cache_directory }}/images"
# This computer's own Python, for the role's programs.
__instances_local_python: "{{ ansible_playbook_python }}"

__instances_local_host_packages:
  - apt-cacher-ng
  - debian-archive-keyring
  - iproute2
  - mmdebstrap
  - openssh-client
  - python-apt-common
  - systemd-container
__instances_local_missing: "{{ __instances_local_host_packages | difference(__instances_local_answer.facts.installed) }}"

# What the machines inherit from this computer's apt.
__instances_local_apt_settings: ["Acquire::Check-Valid-Until", "Acquire::Check-Date"]

# What every machine has. Debian's own minimum is little, and Ansible and people need these.
__instances_local_packages:
  - ca-certificates
  - curl
  - dbus
  - iproute2
  - netbase
  - openssh-server
  - procps
  - python3
  - python3-apt
  - systemd
  - systemd-sysv
# What the inventory adds to them, as a list or as one line of names.
__instances_local_added: "{{ [instances_local_packages] | flatten | join(' ') | regex_findall('[^\\s,]+') | unique | sort }}"
__instances_local_own_image: "{{ __instances_local_image
  ~ ('-' ~ (__instances_local_added | join(' ') | hash('sha256'))[:8] if __instances_local_added else '') }}"

__instances_local_directories:
  - {path: "{{ __instances_local_images }}", owner: root, mode: "0755"}
  - {path: "{{ instances_local_cache_directory }}/apt", owner: apt-cacher-ng, mode: "0755"}
  - {path: "{{ instances_local_cache_directory }}/apt-log", owner: apt-cacher-ng, mode: "0755"}
  - {path: "{{ __instances_local_cache_home }}", owner: root, mode: "0755"}
  - {path: "{{ __instances_local_cache_home }}/etc", owner: apt-cacher-ng, mode: "0750"}

# The wanted machines, as the inventory gives them.
__instances_local_machines: "{{ groups['aurora_cluster'] | default([]) | aurora.cluster._local_machines(hostvars, __instances_local_set) }}"
__instances_local_set:
  name: "{{ instances_local_cluster }}"
  directory: "{{ instances_local_directory }}"
  bridge: "{{ __instances_local_bridge }}"
  subnet: "{{ instances_local_subnet }}"
  cache: "{{ instances_local_cache_address }}"
  starter: [unshare, --mount, "{{ __instances_local_python }}", "{{ role_path }}/files/machine.py"]
  # For machines without their own.
  memory: "{{ instances_local_memory }}"
  cpus: "{{ instances_local_cpus }}"
  release: "{{ instances_local_release }}"
  cgroups: "{{ instances_local_cgroups }}"

# Release to image, as _image.yml makes them.
__instances_local_made: {}

# The same as NAME=ADDRESS.
__instances_local_pairs: "{{ __instances_local_machines | items2dict(key_name='name', value_name='address') | items | map('join', '=') | list }}"

# What the module local_processes runs.
__instances_local_processes: "{{ __instances_local_machines | aurora.cluster._local_processes(__instances_local_set, __instances_local_answer.upgraded) }}"
