---
- name: Install missing tools
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/_tools.yml"
  when: __instances_local_missing | length > 0

- name: Query apt again for this computer's Debian repositories
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/_archives.yml"
  when: __instances_local_answer.facts.apt_targets | length == 0

- name: Determine the apt sources
  ansible.builtin.set_fact:
    __instances_local_sources: >-
      {{ __instances_local_answer.facts.apt_targets | aurora.cluster.local_apt_sources(instances_local_release) }}

# It tells a destroy.yml of another set that the package cache is still needed (files/end_cache.py). What was there before it, of a
# new set, may be gone by now. The directory named-by-address tells the sample
# inventories that the machines are new, so that agents get their address as their name.
- name: Create the directory for the machine set
  ansible.builtin.command:
    argv: [flock, "{{ __instances_local_lock }}", install, --directory, "{{ instances_local_directory }}/named-by-address"]
    creates: "{{ instances_local_directory }}/machines" # Ansible's ssh may have made the directory itself
  register: __instances_local_new

# The sample inventories take machines without this directory for a set of an earlier release.
- name: Create the secrets directory of a new set
  ansible.builtin.command:
    argv: [install, --directory, --mode=0700, "{{ instances_local_directory }}/secrets"]
    creates: "{{ instances_local_directory }}/machines"

# Ansible's ssh or a build may have made them under a strict umask. Directories other than the defaults are the user's.
- name: Let the package cache enter its parent directories
  ansible.builtin.file:
    path: "{{ item }}"
    state: directory
    mode: a+x
  loop: ["{{ __instances_local_home }}", "{{ instances_local_cache_directory }}"]
  when: __instances_local_new is changed and item in ['/var/lib/aurora-cluster', '/var/cache/aurora-cluster']

- name: Create the package cache directories
  ansible.builtin.file:
    path: "{{ item.path }}"
    state: directory
    owner: "{{ item.owner }}"
    group: "{{ item.owner }}"
    mode: "{{ item.mode }}"
  loop: "{{ __instances_local_directories }}"
  loop_control:
    label: "{{ item.path }}"
  when: __instances_local_new is changed or item.path not in __instances_local_answer.facts.existing

- name: Write the package cache configuration
  ansible.builtin.template:
    src: acng.conf.j2
    dest: "{{ __instances_local_cache_home }}/etc/acng.conf"
    owner: root
    group: apt-cacher-ng
    mode: "0640"
  diff: false

- name: Add the package cache address to the loopback interface
  ansible.builtin.command:
    argv: [ip, address, replace, "{{ instances_local_cache_address }}/32", dev, lo]
  changed_when: true
  when: __instances_local_new is changed or ('lo inet ' ~ instances_local_cache_address ~ '/32') not in __instances_local_answer.facts.addresses

- name: Start the package cache
  aurora.cluster.local_processes:
    processes:
      - name: aurora-cluster-package-cache
        directory: "{{ __instances_local_cache_home }}"
        command:
          - setpriv
          - --reuid=apt-cacher-ng
          - --regid=apt-cacher-ng
          - --clear-groups
          - apt-cacher-ng
          - -c
          - "{{ __instances_local_cache_home }}/etc"
        watch: ["{{ __instances_local_cache_home }}/etc/acng.conf"]
  register: __instances_local_cache

- name: Wait until the package cache responds
  ansible.builtin.wait_for:
    host: "{{ instances_local_cache_address }}"
    port: "{{ instances_local_cache_port }}"
    timeout: 20
    msg: >-
      The package cache is not responding at {{ instances_local_cache_address }}:{{ instances_local_cache_port }}.
      See its output in {{ __instances_local_cache_home }}/output.log and {{ instances_local_cache_directory }}/apt-log.
  # Another set may have started the cache a moment ago.
  when: (__instances_local_cache is changed or __instances_local_new is changed) and not ansible_check_mode
