---
minor_changes:
  - Makefile - ``make test`` runs only the quick tests. ``make plays`` runs the slower tests that need no root, and ``make test-all`` still runs all of them.
  - documentation - ``docs/tested.md`` says what has run for real, against a stand-in, or never.
  - documentation - the roles' tables show each computed default, or the variables that it is made of.
