---
# A package that is installed under a mask records no state for its unit. Once the mask is gone, as after the `reset` of 2.0.0, its next
# update would enable the unit. With the record, an update leaves the unit as it is.
- name: Keep updates of nginx from enabling nginx.service
  ansible.builtin.command:
    argv: [deb-systemd-helper, update-state, nginx.service]
    creates: /var/lib/systemd/deb-systemd-helper-enabled/nginx.service.dsh-also
    removes: /lib/systemd/system/nginx.service
  environment: {DPKG_MAINTSCRIPT_PACKAGE: nginx-common}
