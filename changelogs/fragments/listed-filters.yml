---
minor_changes:
  - filters - ``ansible-doc`` lists only the filters for inventories and for your own playbooks. All other filters still work under the same names.
