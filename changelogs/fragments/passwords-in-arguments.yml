---
security_fixes:
  - rotate, secure - with ``display_args_to_stdout``, or a callback that stores the arguments of tasks, one task showed the cluster's passwords in Base64.
    If others can read such a log, run ``rotate``.
