---
breaking_changes:
  - The promise of compatibility is smaller, so that the collection needs no code for old programs. What the user pages of 1.5.0 teach keeps working,
    and stored data opens in every later release. Use only what the pages show; ``docs/porting.md`` has the limits.
removed_features:
  - The internal module ``zookeeper_info`` is removed. Call the role ``zookeeper`` with the entry point ``look``, and read ``answer`` of the fact
    ``aurora_cluster_zookeeper``. It is null if the server does not run.
  - The option ``units`` of the internal module ``component_units`` is removed. Use ``components``, or ``ansible.builtin.service_facts`` for units of your
    own.
  - The option ``together`` of the internal module ``route_info`` is removed. Use ``batches``.
  - The links ``requirements.txt`` and ``bindep.txt`` are removed. Use ``meta/ee-requirements.txt`` and ``meta/ee-bindep.txt``.
  - The variables ``common_download_directory`` and ``common_package_directory`` are refused. Use ``_common_download_directory`` and
    ``_common_package_directory``.
  - The values ``duplicates=allow``, ``loopback=keep`` and ``on_missing=skip`` are refused by the role ``hosts``, the module ``hosts_file`` and the filter
    ``hosts_entries``. Use ``warn``.
  - The value ``on_conflict=replace`` is refused by the role ``hosts`` and the module ``hosts_file``. Use ``release``.
  - The entry point ``probe`` of the roles ``zookeeper``, ``mesos_master``, ``mesos_slave`` and ``aurora_scheduler`` is removed. Use ``look``. It makes no
    groups such as ``zookeeper_seen_leader``, so use ``group_by`` with ``aurora_cluster_ROLE.answer.mode | default('down')``.
  - The playbooks ``agents``, ``clients``, ``ensemble``, ``inventory``, ``look``, ``masters``, ``members``, ``programs``, ``save``, ``state``, ``unlimited``
    and ``whole`` are removed. Use ``site``, or another playbook that ``playbooks/README.md`` lists, such as ``plan``, ``status`` or ``backup``.
  - The filter ``cluster_table`` is removed. Use ``cluster_status``.
  - The filter ``missing_controllers`` is removed. Use ``cgroup_controllers`` of the module ``machine_info``.
  - The filter ``without_userinfo`` is removed. Use ``ansible.builtin.regex_replace('://[^/\s]*@', '://')``.
  - The form ``cluster_units(group_names)`` is removed. Apply ``cluster_units(groups, hostvars)`` to the name of a machine.
  - The form ``machine_problems(groups, seen, hosts)`` is removed. Apply ``machine_problems(groups, hosts)`` to the results of ``machine_info``.
  - The filters ``component_directories``, ``components``, ``given_for_this_run``, ``hosts_files_to_write``, ``hosts_lines``, ``lock_hosts``,
    ``machines_without_address``, ``renamed``, ``restored``, ``scheduler_addresses``, ``scheduler_kind`` and ``unseen`` are removed. They served only the
    collection's playbooks, and have no replacement.
  - The module ``listening_ports_info`` is removed. Use ``listening`` of the module ``machine_info``.
