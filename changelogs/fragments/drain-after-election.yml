---
bugfixes:
  - >-
    drain, secure - after a master has taken over, a drain waits up to two minutes for the other agents before it reports a lack of resources.
    Before, ``secure`` could stop halfway.
