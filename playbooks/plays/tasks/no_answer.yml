---
# Follows a task that may have exceeded `_run_timeout`. A task with ignore_errors passes its result in `_run_answer`.
- name: Handle a task that has failed
  when: _run_answer is not defined or _run_answer is failed
  block:
    - name: Report the error
      ansible.builtin.fail:
        msg: >-
          On {{ _run_asked | default(inventory_hostname) }}:
          {{ _run_answer.msg | default('a task has failed, see above.') }} {{ _run_answer.module_stderr | default('') }}
      when: _run_answer is defined and (_run_timeout is not defined or _run_answer.timedout is not defined)

    - name: Keep the failure
      ansible.builtin.fail:
        msg: See the error above. # the callback brief leaves this message out
      when: _run_answer is not defined and (_run_timeout is not defined or ansible_failed_result.timedout is not defined)

    - name: Record that the machine does not answer
      ansible.builtin.set_fact:
        _common_machine: {exceeded: "{{ _run_timeout }}"}
