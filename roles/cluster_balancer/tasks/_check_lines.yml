---
# A configuration that HAProxy rejects must not be written, because the balancer would not start after the next boot.
- name: Have HAProxy read a draft of its configuration
  ansible.builtin.command:
    argv: ["{{ cluster_balancer_program }}", -c, -f, /dev/stdin]
    stdin: "{{ lookup('ansible.builtin.template', 'haproxy.cfg.j2', template_vars={'balancer': __cluster_balancer_values, 'draft': true}) }}"
    removes: "{{ cluster_balancer_program }}" # in check mode, it may not be installed yet
  register: __cluster_balancer_draft
  check_mode: false
  changed_when: false
  failed_when: false
  no_log: true

- name: Fail if HAProxy rejects the additional lines
  ansible.builtin.fail:
    msg: |-
      {{ inventory_hostname }}: HAProxy rejects the configuration, so the load balancer was not changed.
      Correct cluster_balancer_global_lines, cluster_balancer_frontend_lines or cluster_balancer_backend_lines.
      {{ __cluster_balancer_draft.stderr }}
  when: __cluster_balancer_draft.rc != 0
