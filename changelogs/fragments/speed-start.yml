---
minor_changes:
  - embedded scheduler - a new task and each step of an update begin at once, where they waited for up to a second.
  - executor - on an agent with TLS, a task starts up to a second sooner.
