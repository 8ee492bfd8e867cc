---
bugfixes:
  - A printed command repeats ``ANSIBLE_CONFIG``, ``ANSIBLE_INVENTORY``, ``CLUSTER`` and ``--become-method``. It could act on another cluster.
    A line above the command names the options that can hold a password, and that you must add again.
  - With a callback other than ``aurora.cluster.brief`` and ``default``, progress lines go to standard error. They broke the output of ``ansible.posix.json``.
  - backup, client_settings, build - they work again on a controller with BusyBox.
