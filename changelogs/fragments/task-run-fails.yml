---
breaking_changes:
  - client - ``aurora task run`` exits with 4 if its command fails on any instance, so a script no longer takes a failure for a success. It exited with 0.
    Where a failure is expected, as with ``grep``, end the command with ``|| true``.
