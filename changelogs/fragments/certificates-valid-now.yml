---
bugfixes:
  - A certificate that is not valid yet, or has expired, no longer replaces a deployed one. A generated certificate that is not valid yet is issued again.
  - After a machine's address has changed, ``restart`` gives its daemons the new address and a certificate for it. Before, the daemons did not come back.
