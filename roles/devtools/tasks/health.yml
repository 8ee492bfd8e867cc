---
- name: List the jobs
  when: not ansible_check_mode
  block:
    - name: Wait until a client can list the jobs
      ansible.builtin.command:
        argv: [sh, -c, 'HOME=~root aurora job list "$1"', sh, "{{ devtools_cluster_name }}"] # sudo may keep its caller's HOME
      register: __devtools_answer
      until: __devtools_answer.rc == 0
      retries: "{{ devtools_health_timeout }}"
      delay: 1
      changed_when: false
  rescue:
    - name: Fail with the client's error
      ansible.builtin.fail:
        msg: >-
          {{ inventory_hostname }}: the Aurora client could not find a leading scheduler for cluster {{ devtools_cluster_name }} (devtools_cluster_name).
          `aurora job list {{ devtools_cluster_name }}` still failed after {{ devtools_health_timeout }} retries at 1 s intervals (devtools_health_timeout):
          {{ __devtools_answer.stderr | default(__devtools_answer.msg, true) }}. Check that the schedulers have a leader (aurora.cluster.status), then try
          again.
