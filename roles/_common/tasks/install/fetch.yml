---
# One file, a URL or a path on the controller, into the machine's download directory, if its checksum is the wanted one.
- name: Create the download directory
  ansible.builtin.file:
    path: "{{ _common_download_directory }}"
    state: directory
    mode: "0755"

- name: Download {{ _common_fetched | basename }}
  ansible.builtin.get_url:
    url: "{{ _common_fetched | aurora.cluster._remove_logins }}"
    url_username: "{{ _common_fetched | urlsplit('username') | default('', true) | urldecode }}"
    url_password: "{{ _common_fetched | urlsplit('password') | default('', true) | urldecode }}"
    dest: "{{ _common_download_directory }}/{{ _common_fetched | basename }}"
    checksum: "{{ _common_checksum }}"
    unredirected_headers: [Authorization]
    mode: "0644"
  when: "'://' in _common_fetched"

- name: "Copy from the controller: {{ _common_fetched | basename }}"
  when: "'://' not in _common_fetched"
  block:
    - name: "Copy to the machine: {{ _common_fetched | basename }}"
      ansible.builtin.copy:
        src: "{{ _common_fetched }}"
        dest: "{{ _common_download_directory }}/{{ _common_fetched | basename }}"
        mode: "0644"

    - name: "Compute the checksum: {{ _common_fetched | basename }}"
      ansible.builtin.stat:
        path: "{{ _common_download_directory }}/{{ _common_fetched | basename }}"
        checksum_algorithm: "{{ _common_checksum | split(':') | first }}"
      register: _common_copied

    - name: Verify the checksum
      ansible.builtin.fail:
        msg: Checksum mismatch for {{ _common_fetched }} (expected {{ _common_checksum }}, got {{ _common_copied.stat.checksum }})
      when: _common_copied.stat.checksum != _common_checksum | split(':') | last | lower
