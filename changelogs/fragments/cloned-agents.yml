---
minor_changes:
  - status - names an agent that the master has marked as gone, and prints the command that makes it a new agent.
  - site - the refusal for an agent that the inventory lacks says to wait 75 s if the machine is dead.
