---
- name: Check the controller's secrets
  ansible.builtin.include_role:
    name: aurora.cluster._common
    tasks_from: security/check_secrets
  when: _common_witnesses is undefined

- name: Create the user of the load balancer
  aurora.cluster.deb_packages:
    packages: []
    user: {name: cluster-balancer, group: cluster-balancer, home: "{{ __cluster_balancer_state }}"}

- name: Check the additional lines with HAProxy
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/_check_lines.yml"
  when: cluster_balancer_global_lines | length + cluster_balancer_frontend_lines | length + cluster_balancer_backend_lines | length > 0

# service.yml restores the copy if HAProxy fails with the new files. After an interrupted run, the copy is better than the files.
- name: Keep a copy of the working configuration
  ansible.builtin.shell:
    cmd: |
      set -e
      copy={{ __cluster_balancer_working }} unit=cluster-balancer.service
      if [ ! -s $copy ] || { systemctl is-active $unit && sha256sum --check --status /run/aurora-cluster/$unit.sha256; }; then
        umask 077
        tar --create --absolute-names --ignore-failed-read --file=$copy.new \
          /etc/cluster-balancer /etc/aurora-cluster/cluster-balancer-* /etc/default/cluster-balancer /etc/systemd/system/$unit
        sync $copy.new
        mv $copy.new $copy
      fi
    removes: /etc/cluster-balancer/haproxy.cfg
  changed_when: false

- name: Configure the load balancer
  ansible.builtin.import_role:
    name: aurora.cluster._common
    tasks_from: daemon/configure
  vars:
    _common_about: "{{ __cluster_balancer_about }}"
