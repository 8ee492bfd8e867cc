---
breaking_changes:
  - >-
    Scheduler, upstream - it starts a task on each agent every second instead of every 7, because ``offer_filter_duration`` is ``0secs``.
    Another framework, such as Spark, may then get no offers. If you run one, set ``min_offer_hold_time`` in ``aurora_scheduler_options`` before the upgrade,
    as docs/frameworks.md shows, which keeps ``5secs``. The upstream schedulers restart for their new flags, one after another, and tasks keep running.
  - >-
    Scheduler, upstream - it preempts for a task after 15 seconds instead of 3 minutes, so an update beside queued batch work
    no longer rolls back.
    Preemptible tasks are killed that much sooner, sometimes although there is room, if more than 15 production tasks wait for one agent.
    To keep the old wait, set ``preemption_delay`` to ``3mins`` in ``aurora_scheduler_options``. The role's README lists the new flags.
minor_changes:
  - embedded scheduler - a new task and each step of an update begin at once, where they waited for up to a second.
  - executor - on an agent with TLS, a task starts up to a second sooner.
