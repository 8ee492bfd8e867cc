---
- name: Unlock the cluster
  ansible.builtin.import_tasks: release_lock.yml

- name: Report why the run cannot continue
  ansible.builtin.fail:
    msg: |-
      Nothing has been changed. This run cannot continue:
      {% for refusal in _run_refusals %}
      - {{ refusal }}
      {% endfor %}
  run_once: true
