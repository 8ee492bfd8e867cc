---
# The turn of one machine, or of a batch of agents, in update_machines.yml. After a failed turn, no other machine gets a turn.
- name: Update the machine and report any failure
  vars:
    __rows: "{{ __aurora_cluster_updates.rows }}"
    __row: "{{ __rows[inventory_hostname] }}"
    __steps: "{{ ansible_play_batch | map('extract', hostvars, '__aurora_cluster_next_step') }}"
    # Tasks that did not run before the update. After an interrupted run, other tasks may wait because of its drain.
    __ignored: "{{ __aurora_cluster_tasks.waiting | default([]) if __row.waiting is none else __row.waiting }}"
    __asked: &asked
      only_security: "{{ __row.wish.only_security }}"
      versions: "{{ __row.wish.versions }}"
      release: "{{ __row.release }}"
      packages: "{{ omit if __row.packages is none else __row.packages }}"
  block:
    - name: Write the cluster's names, which a reboot may have removed
      ansible.builtin.include_role: &names
        name: aurora.cluster.hosts
        rolespec_validate: false
      when: __row.names and __row.resumed

    - name: Check that the other members can maintain quorum
      ansible.builtin.include_role:
        name: aurora.cluster._common
        tasks_from: rollout/quorum
      loop: "{{ __row.needs }}"
      loop_control: {loop_var: _common_component}

    - name: "Install the updates of the present release on {{ inventory_hostname }}"
      aurora.cluster.machine_updates:
        state: installed
        versions: "{{ __row.wish.versions }}"
        packages: "{{ omit if __row.packages is none else __row.packages }}"
      environment: "{{ __proxy }}"
      async: 14400
      poll: 2
      when: __row.prepare

    - name: "Download the updates on {{ inventory_hostname }}"
      aurora.cluster.machine_updates:
        state: begun
        <<: *asked
      environment: "{{ __proxy }}"
      async: 7200 # a broken connection does not interrupt it
      poll: 2

    - name: Drain the agents on machines that will be rebooted
      ansible.builtin.include_tasks: update_drain.yml
      vars:
        __leaving: "{{ ansible_play_batch | map('extract', __rows) | selectattr('drain_first') | map(attribute='host') }}"
      when: __leaving | length > 0

    - name: "Install the updates on {{ inventory_hostname }}"
      aurora.cluster.machine_updates:
        state: installed
        <<: *asked
      environment: "{{ __proxy }}"
      async: 14400
      poll: 2
      when: __row.installs

    - name: Determine whether to reboot the machine
      aurora.cluster.update_plan:
        step: next
      register: __aurora_cluster_next_step

    - name: Drain the agents whose machines now need a reboot
      ansible.builtin.include_tasks: update_drain.yml
      vars:
        __leaving: "{{ __steps | selectattr('drain') | map(attribute='host') }}"
      when: __leaving | length > 0

    - name: Reboot the machine
      when: __aurora_cluster_next_step.reboot
      block:
        - name: "Reboot {{ inventory_hostname }}"
          ansible.builtin.reboot:
            reboot_command: systemctl reboot # molly-guard replaces shutdown, and waits for an answer
            # The action takes any other output of a login shell for a new boot. This test fails until the boot id has changed.
            test_command: "! grep --quiet {{ __aurora_cluster_next_step.boot_id | quote }} /proc/sys/kernel/random/boot_id"
            reboot_timeout: "{{ __row.wish.reboot_timeout }}"

        - name: Reacquire the cluster lock
          aurora.cluster.cluster_lock:
            state: held
          register: __reacquired
          when: __aurora_cluster_lock is defined

        - name: Stop if another run has taken the lock during the reboot
          ansible.builtin.fail:
            msg: "{{ __reacquired.refusal }}"
          when: __reacquired.refusal | default('') | length > 0

        - name: Write the cluster's names into the hosts file again
          ansible.builtin.include_role: *names
          when: __row.names

    - name: Start, restart and check the components
      ansible.builtin.include_role:
        name: aurora.cluster.{{ __component }}
        tasks_from: "{{ __turn.1 }}"
        rolespec_validate: false # preflight has
      loop: "{{ __aurora_cluster_next_step.entries }}"
      loop_control: {loop_var: __turn}
      vars:
        __component: "{{ __turn.0 }}"

    - name: Check all units of the cluster on the machine
      aurora.cluster.component_units:
        components: "{{ __row.daemons }}"
        timeout: 120

    - name: Return the agents to service
      ansible.builtin.include_role:
        name: aurora.cluster.mesos_slave
        tasks_from: undrain
      vars:
        mesos_slave_drain_agents: "{{ __back | aurora.cluster.agent_names(hostvars) }}"
        __back: "{{ __steps | selectattr('undrain') | map(attribute='host') }}"
      when: __back | length > 0

    - name: Wait until all tasks are running again
      aurora.cluster.update_plan:
        step: wait
        ignored: "{{ __ignored }}"
      run_once: true
      when: __aurora_cluster_tasks is not skipped

    - name: Forget the moved services
      ansible.builtin.include_role:
        name: aurora.cluster.mesos_slave
        tasks_from: _forget_services

    - name: Record that the machine is up to date
      aurora.cluster.machine_updates:
        state: finished
      register: __aurora_cluster_finished

    - name: Report the other services that need a start or a restart
      ansible.builtin.debug:
        msg: "{{ inventory_hostname }}: {{ __aurora_cluster_finished.left | join(' ') }}"
      when: __aurora_cluster_finished.left | length > 0

    - name: Pause before the next machine
      ansible.builtin.pause:
        seconds: "{{ __pause }}"
      vars:
        __pause: "{{ ansible_play_batch | map('extract', __rows) | map(attribute='wish.pause') | max }}"
      when: __pause > 0
  rescue:
    - name: Report the failure and how to resume
      ansible.builtin.fail:
        msg: >-
          {{ inventory_hostname }}: the update did not finish; see the error above. No further machines were updated. If the machine is unreachable, check its
          console. Fix the error and run the same command again. The update will resume with this machine and return its agent to service.
