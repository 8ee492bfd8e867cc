---
minor_changes:
  - playbooks - ``playbooks/README.md`` lists all playbooks for users. The description of each internal module says that it is internal.
bugfixes:
  - Every playbook says that ansible-core 2.14 is too old, instead of failing with another error.
  - A password that contains ``@`` no longer stays partly in the address of a download or in a message.
  - site - the refusal of a new master says to wait, if the other masters may still count a machine that has just died.
