---
- name: "Configure the package source: {{ _common_package_name }}"
  environment: "{{ _common_proxy }}"
  block:
    - name: "Check whether the package is installed: {{ _common_package_name }}"
      aurora.cluster.deb_packages:
        packages: "{{ _common_packages }}"
      check_mode: true
      changed_when: false
      register: _common_seen_packages

    - name: Use an apt repository
      when:
        - _common_seen_packages.lacking | length > 0
        - _common_package_source.url is defined
        - not ansible_check_mode
      vars:
        _common_url: "{{ _common_package_source.url | aurora.cluster._remove_logins }}"
        _common_login: "{{ _common_package_source.url | urlsplit }}"
        # Named after its place: apt refuses a repository that two files describe with a key each.
        _common_name: "{{ _common_url | regex_replace('^.*://') | regex_replace('[^A-Za-z0-9]+', '-') }}"
      block:
        - name: Find the system, which selects the repository of clusterd
          ansible.builtin.include_tasks: "{{ role_path }}/tasks/daemon/machine_facts.yml"
          when: _common_machine is undefined

        - name: Install the tools needed to add an apt repository
          aurora.cluster.deb_packages:
            packages: [python3-debian]

        # Everybody can read which repositories there are, and apt's messages.
        - name: Write the apt credentials for the repository
          ansible.builtin.copy:
            content: |
              machine {{ _common_url }}
              login {{ _common_login.username | urldecode }}
              password {{ _common_login.password | default('', true) | urldecode }}
            dest: /etc/apt/auth.conf.d/{{ _common_name }}.conf
            owner: root
            group: root
            mode: "0600"
          no_log: true
          when: _common_login.username is truthy

        # Its address had the login, and for apt that is the same repository with another key.
        - name: Remove the repository entry left by an earlier release
          ansible.builtin.deb822_repository:
            name: "{{ _common_package_source.url | regex_replace('^.*://') | regex_replace('[^A-Za-z0-9]+', '-') }}"
            state: absent
          no_log: true
          when: _common_login.username is truthy

        - name: Read the file that has the repository's name
          ansible.builtin.slurp:
            src: /etc/apt/sources.list.d/{{ _common_name | lower }}.sources
          register: _common_source_file
          failed_when: false
          no_log: true

        - name: Add the repository
          ansible.builtin.deb822_repository:
            name: "{{ _common_name }}"
            types: [deb]
            uris: ["{{ _common_url }}"]
            suites: "{{ _common_package_source.suites | default(['./']) }}"
            components: "{{ _common_package_source.components | default(omit) }}"
            signed_by: "{{ _common_package_source.signed_by | default(omit) }}"
          register: _common_repository
          # A file without the module's mark is the user's own entry for this repository. A power cut may have emptied ours.
          when: _common_source_file.content | default('') | length == 0 or 'X-Repolib-Name' in _common_source_file.content | b64decode

        - name: Name the user's file
          aurora.cluster.show:
            lines: ["{{ inventory_hostname }}: your {{ _common_source_file.source }} is used for {{ _common_url }}, and left unchanged."]
          when: _common_repository is skipped

        # Otherwise, apt would take the package from another source.
        - name: Check the repository
          block:
            - name: Read the repository's lists
              aurora.cluster.deb_packages:
                packages: []
                source: "{{ _common_repository.dest | default(_common_source_file.source) }}"
          rescue:
            - name: Remove the new repository again
              ansible.builtin.deb822_repository:
                name: "{{ _common_name }}"
                state: absent
              when: _common_source_file.content is undefined

            - name: Fail because the repository cannot be read
              ansible.builtin.fail:
                msg: "{{ ansible_failed_result.msg | trim('.') }}"

        # apt cannot update its lists while one source does not answer.
        - name: Remove the entry with clusterd's former address
          ansible.builtin.deb822_repository:
            name: "{{ _common_former_urls[_common_url] | regex_replace('^.*://') | regex_replace('[^A-Za-z0-9]+', '-') }}"
            state: absent
          vars:
            _common_former_urls: "{{ 'clusterd' | aurora.cluster._mesos('former_urls') }}"
          when: _common_url in _common_former_urls

    # apt resolves what it needs before it changes anything, which dpkg does not.
    - name: Use a single package file
      when:
        - _common_seen_packages.lacking | length > 0
        - _common_package_source.deb is defined
        - not ansible_check_mode
      block:
        - name: Fetch the package file
          ansible.builtin.include_tasks: "{{ role_path }}/tasks/install/fetch.yml"
          vars:
            _common_fetched: "{{ _common_package_source.deb }}"
            _common_checksum: "{{ _common_package_source.checksum }}"

        - name: Create the package directory
          ansible.builtin.file:
            path: "{{ _common_package_directory }}"
            state: directory
            mode: "0755"

        - name: Copy the package
          ansible.builtin.copy:
            src: "{{ _common_download_directory }}/{{ _common_package_source.deb | basename }}"
            dest: "{{ _common_package_directory }}/{{ _common_package_source.deb | basename }}"
            remote_src: true
            mode: "0644"

        - name: Index the package directory as an apt source
          aurora.cluster.deb_index:
            path: "{{ _common_package_directory }}"
            source: /etc/apt/sources.list.d/aurora-cluster.list

  rescue:
    - name: "Report the installation failure: {{ _common_package_name }}"
      ansible.builtin.import_tasks: "{{ role_path }}/tasks/install/package_failed.yml"
