---
bugfixes:
  - With the upstream scheduler, one Docker task without an executor no longer breaks drains, ``status``, ``restore``, ``import_jobs`` and the metrics of jobs.
breaking_changes:
  - >-
    Users of a cloud - the inventory plugins refuse an unknown option that resembles a filter, such as ``zone`` or ``filter_by_tags``.
    It only caused a warning, so others' machines could join the cluster. Correct or remove the option that the message names.
