---
- name: Watch the traffic for tests/test_traffic.py, from before the first password exists
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
  tasks:
    - name: Start tcpdump on the machines' bridge
      ansible.builtin.command:
        argv:
          - "{{ ansible_playbook_python }}"
          - "{{ playbook_dir }}/../../tests/support/traffic.py"
          - "{{ instances_local_directory }}"
          - "{{ instances_local_cluster | aurora.cluster.local_bridge }}"
          # Downloads from outside the network and the controller's ssh are most of the bytes, and neither is between machines.
          - not (ip and not src net {{ instances_local_subnet }}.0/24) and not (host {{ instances_local_subnet }}.1 and tcp port 22)
        creates: "{{ instances_local_directory }}/traffic.pcap"

- name: Make the machines awkward, as they are in companies
  hosts: aurora_cluster
  gather_facts: false
  tasks:
    - name: Add a user whose shell prints the date, and whose sudo has umask 077 and no sbin in its path
      ansible.builtin.shell: |
        set -e
        apt-get install --quiet --yes --no-install-recommends sudo
        useradd --create-home --shell /bin/bash admin
        sed -i '1i date; umask 077' /home/admin/.bashrc
        printf '%s\n' 'Defaults umask=0077' 'Defaults umask_override' 'Defaults secure_path="/usr/bin:/bin"' \
          'admin ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/strict
      args:
        creates: /etc/sudoers.d/strict

    - name: Run a node exporter that is not from a package
      ansible.builtin.shell: |
        set -e
        cd /var/tmp
        apt-get download prometheus-node-exporter
        dpkg-deb --extract prometheus-node-exporter_*.deb exporter
        mv exporter/usr/bin/prometheus-node-exporter /usr/local/bin/node_exporter
        printf '%s\n' '[Service]' 'ExecStart=/usr/local/bin/node_exporter' '[Install]' 'WantedBy=multi-user.target' \
          >/etc/systemd/system/node_exporter.service
        systemctl enable --now node_exporter
      args:
        creates: /etc/systemd/system/node_exporter.service
      when: inventory_hostname == 'node2'

    # Not for a fixed time, which a busy computer would spend before the first installation.
    - name: Hold the locks of apt until a few seconds after apt first asks for one
      ansible.builtin.command:
        argv: [systemd-run, --unit=apt-locks, --property=RuntimeMaxSec=900, /usr/bin/python3, -c, "{{ program }}"]
      vars:
        program: |
          import ctypes, fcntl, os, time
          libc, IN_OPEN = ctypes.CDLL(None), 0x20
          watch = libc.inotify_init()
          for path in (b"/var/lib/dpkg/lock-frontend", b"/var/lib/apt/lists/lock", b"/var/cache/apt/archives/lock"):
              fcntl.lockf(os.open(path, os.O_WRONLY | os.O_CREAT), fcntl.LOCK_EX)
              libc.inotify_add_watch(watch, path, IN_OPEN)
          os.read(watch, 4096)
          time.sleep(3)
      changed_when: true
