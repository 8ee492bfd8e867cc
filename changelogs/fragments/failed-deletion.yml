---
bugfixes:
  - >-
    Package ``mesos`` - a master or an upstream scheduler also exits if its replicated log cannot delete old entries, for example on a full disk.
    Before, the member went on, and lost all later entries at its next start.
