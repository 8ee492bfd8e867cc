---
minor_changes:
  - >-
    The observer's page of a task shows its last health check, and its memory and disk beside their limits.
  - >-
    The observer's page of a log reads from the start and downloads across rotations. It drops ANSI colours, and says when the process ends or starts again.
  - >-
    The embedded scheduler lists each job with its present state, such as "1 of 3 running". Jobs in trouble come first, and the filter takes a state.
    The page of the agents shows used and free resources.
  - >-
    ``make demo KEEP=1`` prints a command that runs the client against its daemons.
  - >-
    Mesos' sandbox viewer links to the observer, because with ``tls`` a browser may refuse to load the files from the agent.
bugfixes:
  - >-
    The pages of the observer and the embedded scheduler keep the focus at a refresh, and the filter after Back.
    They name a wrong password, and say when a rollback has finished.
