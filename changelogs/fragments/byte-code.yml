---
minor_changes:
  - Aurora's packages compile their programs at installation, and ``aurora`` loads its commands once.
    ``aurora job inspect`` takes less than half the processor time.
