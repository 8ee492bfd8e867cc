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
__instances_local_machines: >-
  {%- set machines = [] -%}
  {%- for name in groups['aurora_cluster'] | default([]) -%}
  {%-   set host = hostvars[name] -%}
  {%-   set number = host['instances_local_number'] | default(none) -%}
  {%-   set _ = machines.append({
          'name': name,
          'number': number,
          'address': instances_local_subnet ~ '.' ~ number,
          'memory': host['instances_local_memory'] | default(instances_local_memory),
          'cpus': host['instances_local_cpus'] | default(instances_local_cpus),
          'release': host['instances_local_release'] | default(instances_local_release),
          'cgroups': host['instances_local_cgroups'] | default(instances_local_cgroups, true)
            | default('v2' if host['aurora_cluster_mesos_distribution'] | default('') == 'clusterd' else 'host', true),
        }) -%}
  {%- endfor -%}
  {{- machines -}}

# Release to image, as _image.yml makes them.
__instances_local_made: {}

# The same as NAME=ADDRESS.
__instances_local_pairs: >-
  {%- set pairs = [] -%}
  {%- for machine in __instances_local_machines -%}
  {%-   set _ = pairs.append(machine.name ~ '=' ~ machine.address) -%}
  {%- endfor -%}
  {{- pairs -}}

# A machine whose command changes restarts, so one that was upgraded keeps its own. machine.py sees what it needs.
__instances_local_processes: >-
  {%- set processes = [] -%}
  {%- for machine in __instances_local_machines -%}
  {%-   set home = instances_local_directory ~ '/machines/' ~ machine.name -%}
  {%-   set _ = processes.append({
          'name': instances_local_cluster ~ '-' ~ machine.name,
          'directory': home,
          'prefix': ['unshare', '--mount', __instances_local_python, role_path ~ '/files/machine.py'],
          'command': [
            'run',
            '--set=' ~ instances_local_cluster,
            '--name=' ~ instances_local_cluster ~ '-' ~ machine.name,
            '--hostname=' ~ machine.name,
            '--directory=' ~ home,
            '--bridge=' ~ __instances_local_bridge,
            '--address=' ~ machine.address,
            '--gateway=' ~ instances_local_subnet ~ '.1',
            '--cache=' ~ instances_local_cache_address,
            '--memory=' ~ machine.memory,
            '--cpus=' ~ machine.cpus,
          ] + ((machine.release == 'bookworm' or machine.name in __instances_local_answer.upgraded)
            | ternary([], ['--unified'])) + (['--cgroup2-only'] if machine.cgroups == 'v2' else []),
          'properties': {
            'Delegate': 'yes',
            'MemoryMax': machine.memory,
            'CPUQuota': ((machine.cpus | float * 100) | round | int) ~ '%',
            'TasksMax': 'infinity',
            'RestartForceExitStatus': '133',
          },
        }) -%}
  {%- endfor -%}
  {{- processes -}}
