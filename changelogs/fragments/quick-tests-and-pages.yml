---
minor_changes:
  - Makefile - ``make test`` runs only the quick tests. ``make plays`` runs the slower tests that need no root, and ``make test-all`` still runs all of them.
