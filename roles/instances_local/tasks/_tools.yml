---
- name: Install missing tools without starting Debian's package cache
  block:
    - name: Install missing tools
      aurora.cluster.deb_packages:
        packages: "{{ __instances_local_missing }}"
        record: false # the tools stay when the machines are removed
  always:
    # After the next boot, it would listen on all addresses. The unit of a package that the user installed is not changed.
    - name: Disable Debian's unit of the package cache
      ansible.builtin.command: # noqa: command-instead-of-module (the module needs a running systemd)
        argv: [systemctl, disable, apt-cacher-ng.service]
        removes: /etc/systemd/system/multi-user.target.wants/apt-cacher-ng.service
      when: "'apt-cacher-ng' in __instances_local_missing"
