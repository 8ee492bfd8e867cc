---
minor_changes:
  - playbooks - one module call inspects all components of a machine, side by side. If one of them hangs, ``status`` names it and shows the others.
  - roles - one module call enables and starts all units of a component, and an installation no longer reads apt's lists to find holds.
