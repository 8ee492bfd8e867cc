---
# `haproxy -c` binds no socket. A configuration that fails later must not stay, because the balancer would not start after the next boot.
- name: Start the load balancer, or go back to its previous configuration
  block:
    - name: Start the load balancer, or reload it with new settings
      ansible.builtin.import_role:
        name: aurora.cluster._common
        tasks_from: daemon/service
      vars:
        _common_about: "{{ __cluster_balancer_about }}"
  rescue:
    - name: Restore the previous configuration # noqa: command-instead-of-module (unarchive cannot restore absolute paths)
      ansible.builtin.shell:
        cmd: >-
          tar --extract --absolute-names --file={{ __cluster_balancer_working }} && sync --file-system /etc/cluster-balancer
          && systemctl daemon-reload && systemctl reload-or-restart cluster-balancer.service
        removes: "{{ __cluster_balancer_working }}"
      register: __cluster_balancer_restored
      changed_when: __cluster_balancer_restored.start is not none
      failed_when: false # the next task reports it

    - name: Report that HAProxy failed
      ansible.builtin.fail:
        msg: |-
          {{ ansible_failed_result.results | select('failed') | map(attribute='msg') | join('\n')
            if 'results' in ansible_failed_result else ansible_failed_result.msg }}
          {% if __cluster_balancer_restored is changed %}
          The previous configuration was restored{{ ', but it fails too: ' ~ __cluster_balancer_restored.stderr if __cluster_balancer_restored.rc
            else ', and the load balancer runs with it.' }}
          {% endif %}
          If HAProxy's message is about a line of yours, correct cluster_balancer_global_lines, cluster_balancer_frontend_lines
          or cluster_balancer_backend_lines.
  always:
    - name: Remove the copy of the previous configuration
      aurora.cluster.component_files:
        state: absent
        paths: ["{{ __cluster_balancer_working }}"]
      changed_when: false
