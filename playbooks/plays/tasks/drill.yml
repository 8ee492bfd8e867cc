---
# One failure: `__failure`. Times are the controller's.
- name: Record the current tasks, agents and leaders
  aurora.cluster.cluster_state:
    members: "{{ __members }}"
    timeout: "{{ __timeout }}"
  register: __before
  run_once: true

- name: Fail if the cluster has become unhealthy
  ansible.builtin.fail:
    msg: "The drill stops before {{ __failure }}, because the cluster is unhealthy: {{ __before.problems | join('; ') }}. Run aurora.cluster.status."
  when: __before.problems | length > 0
  run_once: true

- name: Find agents with a dedicated file system
  ansible.builtin.command:
    argv: [findmnt, --noheadings, --output=FSROOT, --mountpoint, "{{ hostvars | aurora.cluster.setting(groups, 'mesos_slave_work_dir', inventory_hostname) }}"]
  register: __aurora_cluster_findmnt
  changed_when: false
  failed_when: __aurora_cluster_findmnt.rc not in [0, 1] # 1: nothing is mounted there
  check_mode: false
  when: __failure == 'disk' and 'mesos_slave' in group_names

- name: Select the target machine
  ansible.builtin.set_fact:
    __aurora_cluster_drill: "{{ __failure | aurora.cluster.drill(__before, groups, hostvars) }}"
  run_once: true

- name: Show the failure scenario and its target machine
  ansible.builtin.debug:
    msg: "{{ __aurora_cluster_drill.title }}: {{ __aurora_cluster_drill.hosts | join(', ') or __aurora_cluster_drill.row | last }}"
  run_once: true

- name: Record that the scenario was skipped
  ansible.builtin.set_fact:
    __aurora_cluster_drills: "{{ __aurora_cluster_drills | default([]) + [__aurora_cluster_drill] }}"
  run_once: true
  when: __aurora_cluster_drill.hosts | length == 0

- name: Inject the failure and watch the cluster
  when: __aurora_cluster_drill.hosts | length > 0 and not ansible_check_mode
  vars:
    __sends: "{{ __targets | length > 0 and __failure != 'reboot' }}" # no machine could send during the reboot
  block:
    - name: Install the tools needed to isolate a machine
      aurora.cluster.deb_packages:
        packages: [nftables]
      when: __failure == 'cut-off' and inventory_hostname in __aurora_cluster_drill.hosts

    # The unit ends by itself if this run is interrupted. No module starts a transient unit.
    - name: Start to send requests to the routes # noqa: command-instead-of-module
      ansible.builtin.shell:
        cmd: |
          systemctl stop aurora-cluster-requests.service 2>/dev/null
          systemd-run --quiet --collect --unit=aurora-cluster-requests --property=RuntimeMaxSec={{ 3 * __timeout }} \
            --property=StandardOutput=truncate:/run/aurora-cluster-requests \
            python3 -c {{ lookup('ansible.builtin.file', '../files/send_requests.py') | quote }} {{ __targets | map('quote') | join(' ') }}
      changed_when: true
      delegate_to: "{{ __aurora_cluster_drill.observer }}"
      run_once: true
      when: __sends

    - name: Record the start time
      ansible.builtin.set_fact:
        __aurora_cluster_began: "{{ now().timestamp() }}"
      run_once: true

    - name: Inject the failure
      ansible.builtin.command:
        argv: "{{ __aurora_cluster_drill.command }}"
      changed_when: true
      when: inventory_hostname in __aurora_cluster_drill.hosts and __failure != 'reboot'

    - name: Reboot and reacquire the cluster lock
      when: __failure == 'reboot'
      block:
        - name: Reboot
          ansible.builtin.reboot:
            reboot_timeout: "{{ __timeout }}"

        - name: Lock the cluster
          ansible.builtin.include_tasks: lock.yml

    - name: Wait until each ensemble has a leader again
      aurora.cluster.cluster_state:
        members: "{{ __members }}"
        until: led
        timeout: "{{ __timeout }}"
      delegate_to: "{{ __aurora_cluster_drill.observer }}"
      run_once: true
      when: __aurora_cluster_drill.led

    - name: Record the elapsed time
      ansible.builtin.set_fact:
        __aurora_cluster_led: "{{ now().timestamp() - __aurora_cluster_began | float }}"
      run_once: true

    - name: Wait for the simulated outage to end
      ansible.builtin.pause:
        seconds: "{{ [__aurora_cluster_drill.lasts - __aurora_cluster_led | float, 0] | max | round(0, 'ceil') | int }}"
      when: __aurora_cluster_drill.lasts > __aurora_cluster_led | float

    - name: Wait until the cluster is healthy
      aurora.cluster.cluster_state:
        members: "{{ __members }}"
        tasks: "{{ __before.tasks | selectattr('state', 'equalto', 'TASK_RUNNING') | map(attribute='name') }}"
        timeout: "{{ __timeout }}"
      register: __after
      delegate_to: "{{ __aurora_cluster_drill.observer }}"
      run_once: true

    - name: Record the time until the cluster was healthy
      ansible.builtin.set_fact:
        __aurora_cluster_whole: "{{ now().timestamp() - __aurora_cluster_began | float - __aurora_cluster_drill.lasts }}"
      run_once: true

    - name: Count the failed requests
      ansible.builtin.command:
        argv: [sh, -c, systemctl stop aurora-cluster-requests.service; cat /run/aurora-cluster-requests && rm /run/aurora-cluster-requests]
      register: __requests
      changed_when: true
      delegate_to: "{{ __aurora_cluster_drill.observer }}"
      run_once: true
      when: __sends

    - name: Record the result
      ansible.builtin.set_fact:
        __aurora_cluster_drills: "{{ __aurora_cluster_drills | default([]) + [__aurora_cluster_drill | aurora.cluster.drill_result(**__measured)] }}"
      vars:
        __measured:
          before: "{{ __before }}"
          after: "{{ __after }}"
          led: "{{ __aurora_cluster_led | float if __aurora_cluster_drill.led else none }}"
          whole: "{{ __aurora_cluster_whole | float }}"
          requests: "{{ __requests.stdout | default('') }}"
      run_once: true
