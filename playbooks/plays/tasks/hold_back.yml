---
# plugins/plugin_utils/_plan/held_back.py decides. The machines are asked, and get the fact, whatever --limit says.
- name: Find what this run holds back
  run_once: true
  vars:
    __holds_level: "{{ not _run_deploys | default(false) }}"
    __selected: "{{ _run_brings | default([]) | aurora.cluster._team_writers(ansible_run_tags, ansible_skip_tags) }}"
    # The schedulers change together, because clients must reach whichever leads.
    __has_schedulers: "{{ groups['aurora_scheduler'] | default([]) is ansible.builtin.subset(ansible_play_hosts_all) }}"
    __deployed: "{{ __selected if __has_schedulers else __selected | difference(['aurora_scheduler']) }}"
    __witnesses: "{{ groups | aurora.cluster._lacking_witnesses(aurora_cluster_security | default(''), __deployed, __holds_level) }}"
    __results: "{{ __aurora_cluster_member.results | default([]) + __aurora_cluster_agent.results | default([]) }}"
  block:
    - name: Ask the machines
      become: true
      timeout: "{{ _run_timeout | default(lookup('ansible.builtin.config', 'TASK_TIMEOUT')) }}"
      ignore_unreachable: true
      block:
        # An interrupted upgrade leaves the schedulers unlike each other. In an open cluster, the first answer is enough.
        - name: Ask each scheduler, or else the first deployed member of an ensemble
          aurora.cluster.machine_info:
          delegate_to: "{{ __witness }}"
          delegate_facts: true
          loop: "{{ __witnesses.aurora_scheduler }}"
          loop_control:
            loop_var: __witness
            break_when:
              - __aurora_cluster_member.lacking | default(none) is not none
              - __witness not in groups.get('aurora_scheduler', [])[:-1] or 'security' in __aurora_cluster_member.lacking
          register: __aurora_cluster_member
          ignore_errors: true # the playbook reports a broken machine itself

        - name: Ask the first deployed agent, unless it has just answered
          aurora.cluster.machine_info:
          delegate_to: "{{ __witness }}"
          delegate_facts: true
          loop: "{{ [] if __agents | first | default('') in __answered else __agents }}"
          vars:
            __answered: "{{ __asked | selectattr('lacking', 'defined') | rejectattr('lacking', 'none') | map(attribute='__witness') }}"
            __asked: "{{ __aurora_cluster_member.results | default([]) }}"
            __agents: "{{ __witnesses.mesos_slave | reject('in', __asked | select('failed') | map(attribute='__witness')) }}"
          loop_control: {loop_var: __witness, break_when: "__aurora_cluster_agent.lacking | default(none) is not none"}
          register: __aurora_cluster_agent
          ignore_errors: true

    - name: Record the machines that do not answer, as no_answer.yml does
      ansible.builtin.set_fact:
        _common_machine: {exceeded: "{{ _run_timeout }}"}
      delegate_to: "{{ __machine }}"
      delegate_facts: true
      loop: "{{ __results | selectattr('timedout', 'defined') | map(attribute='__witness') if _run_timeout is defined else [] }}"
      loop_control: {loop_var: __machine}

    # The inventory may name another port, or none, that has not been deployed yet.
    - name: Record where each scheduler takes a login
      ansible.builtin.set_fact:
        __aurora_scheduler_proxy_port: "{{ __answer.proxy_port }}"
      delegate_to: "{{ __answer.__witness }}"
      delegate_facts: true
      loop: "{{ __results | selectattr('proxy_port', 'defined') | rejectattr('proxy_port', 'none') }}"
      loop_control: {loop_var: __answer, label: "{{ __answer.__witness }}"}

    - name: Record what this run holds back
      ansible.builtin.set_fact:
        _common_holds: "{{ __held }}"
        _common_keeps: "{{ __results | selectattr('__witness', 'equalto', __machine) | map(attribute='protections', default=[]) | flatten }}"
      delegate_to: "{{ __machine }}"
      delegate_facts: true
      loop: "{{ groups['aurora_cluster'] if __held or _common_holds | default([]) else [] }}"
      loop_control: {loop_var: __machine}
      vars:
        __held: "{{ __results | aurora.cluster._held_back(hostvars, __deployed, __holds_level) }}"
