---
bugfixes:
  - reconfigure, remove, update_machines - on a machine that was cloned from an agent's disk, these drained the original agent, and the first
    two marked it as gone. A name that belongs to another machine's agent is now refused, with the command that makes the clone a new agent.
  - reconfigure - if an agent got the former name of another agent in the same run, the wrong one could be drained. This is now refused before any change.
    To swap two names, give both agents unused names first.
minor_changes:
  - status - names an agent that the master has marked as gone, and prints the command that makes it a new agent.
  - site - the refusal for an agent that the inventory lacks says to wait 75 s if the machine is dead.
