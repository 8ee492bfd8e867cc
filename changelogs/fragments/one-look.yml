---
minor_changes:
  - playbooks - one module call inspects all components of a machine, side by side. If one of them hangs, ``status`` names it and shows the others.
