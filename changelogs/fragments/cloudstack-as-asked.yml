---
security_fixes:
  - On CloudStack, a template's name now means only the project's, the account's and the provider's templates for amd64. Before, a newer template that another
    account had published under that name was used. ``provision`` warns of machines that were created from such a template.
minor_changes:
  - On CloudStack, public ports open in isolated networks and VPC tiers too, and so do team ports with ``static_nat``.
    Machines in several tiers reach each other.
bugfixes:
  - Both cloud roles refuse a variable that would have no effect, such as ``root_disk`` with an offering that fixes the size.
  - On CloudStack, an egress rule for one destination no longer counts as a rule for all destinations, and a tag may contain ``~``.
    An offering's name means the offering of the machine's zone.
