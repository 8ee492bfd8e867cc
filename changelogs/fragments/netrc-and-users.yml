---
minor_changes:
  - Preflight warns of a variable of the collection that is written in capital letters, because it has no effect.
bugfixes:
  - The block in root's ``~/.netrc`` no longer makes the file invalid for Python if the file ended with an empty line or a space.
  - The user or group of a daemon may have a dot in its name if it exists already.
