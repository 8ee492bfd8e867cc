---
# A daemon that runs stands still while its files are copied, a fraction of a second: they are all of one moment, and it begins with them as
# after a power cut.
- name: "Save the state: {{ _common_component }}"
  block:
    - name: "Archive a copy of the state: {{ _common_component }}"
      ansible.builtin.shell:
        cmd: |
          set -eu
          umask 077
          rm -rf "$packed"
          mkdir "$packed"
          (
            limit=0 # none
            if systemctl is-active --quiet "$unit"; then
              limit=$longest_pause
              trap 'systemctl kill --signal=SIGCONT "$unit"' EXIT
              trap 'exit 1' HUP INT PIPE TERM # else it would stand still for good when the connection breaks now
              systemctl kill --signal=SIGSTOP "$unit"
            fi
            index=0
            for directory in {{ _common_seen.directories | map('quote') | join(' ') }}; do
              timeout "$limit" tar --create --sparse --file="$packed/$index.tar" --directory="$directory" --exclude='./replaced-*' --exclude=./myid . || {
                [ "$?" -ne 124 ] || # by timeout
                  echo "$directory could not be copied within $limit s, the longest that $unit may be paused." \
                    "Raise backup_pause_timeout, or take a disk snapshot. A longer pause can cause an election." >&2
                exit 1
              }
              index=$((index + 1))
            done
          )
          gzip "$packed"/*.tar
      environment:
        packed: /root/.aurora-cluster-{{ _common_component }} # where nobody else reads
        longest_pause: "{{ __aurora_cluster_longest_pause | default(5) }}" # only a backup copies from a daemon that runs
        unit: "{{ _common_seen.daemons | first }}"
      changed_when: false # nothing of it stays

    - name: "Fetch the state archive: {{ _common_component }}"
      ansible.builtin.fetch:
        src: /root/.aurora-cluster-{{ _common_component }}/{{ __index }}.tar.gz
        dest: "{{ _common_saved_in }}/{{ _common_component }}-{{ __index }}.tar.gz"
        flat: true
      loop: "{{ _common_seen.directories }}"
      loop_control: {loop_var: __item, index_var: __index}
  rescue:
    - name: "Report the failure to save the state: {{ _common_component }}"
      ansible.builtin.fail:
        msg: >-
          {{ inventory_hostname }}: the state of {{ _common_component }} could not be
          {{ 'written to ' ~ _common_saved_in ~ ' on the controller' if 'results' in ansible_failed_result else 'archived in /root on the machine' }}:
          {{ __failed.stderr | default('', true) or __failed.msg }}
      vars:
        __failed: "{{ ansible_failed_result.results | default([ansible_failed_result]) | selectattr('failed', 'defined') | selectattr('failed') | first }}"
  always:
    - name: "Remove the state archive from the machine: {{ _common_component }}"
      ansible.builtin.file:
        path: /root/.aurora-cluster-{{ _common_component }}
        state: absent
