---
# Where schedulers have begun, a new one gets the directory only, and copies the log of the others.
- name: Create the replicated log directory
  aurora.cluster.component_files:
    directories: "{{ {aurora_scheduler_log_file_path: {'owner': aurora_scheduler_user, 'group': aurora_scheduler_group, 'mode': '0750'}} }}"
    files: "{{ {} | aurora.cluster.packed }}"

- name: Initialise the replicated log
  ansible.builtin.command:
    argv:
      - runuser
      - --user={{ aurora_scheduler_user }}
      - --
      - "{{ aurora_scheduler_mesos_log_program }}"
      - initialize
      - --path={{ aurora_scheduler_log_file_path }}
    creates: "{{ aurora_scheduler_log_file_path }}/CURRENT"
  environment:
    PATH: /usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin # sudo may leave out sbin
    LIBPROCESS_IP: 127.0.0.1 # else it ends where the machine's own name does not resolve
  when: not __aurora_scheduler_began
