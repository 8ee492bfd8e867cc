---
bugfixes:
  - >-
    executor - a filter, as in ``exec > >(sed ...)``, no longer loses its last output if a background program ends at the same moment
    as the task. On a busy agent, the executor could stop such a filter before the end of its input.
  - >-
    executor - after a script has failed, the second filter of a chain keeps its output if the first filter starts short programs.
