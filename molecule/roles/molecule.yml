---
# Three machines that only a user's own playbooks of plain roles deploy and change.
scenario:
  test_sequence: [destroy, create, verify, destroy]
