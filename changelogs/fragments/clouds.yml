---
minor_changes:
  - cloudstack inventory - warns if ``owner`` is not set while ``aurora_cluster_provider`` is ``cloudstack``.
  - cloudstack_instances - the error about a name that a destroyed machine blocks shows the command that frees the name.
  - cloudstack_instances, exoscale_instances - ``new`` returns the new machines, also those that failed to start.
  - The sample inventories of both clouds keep cloud-init from erasing the names in ``/etc/hosts``.
bugfixes:
  - >-
    cloudstack_instances - a failed start no longer uses up a disk of the account's limit. The machine stays stopped, and the next run starts it.
    If the machine never ran, it gets the configured offering first.
  - cloudstack_instances - ``state=absent`` also destroys a machine that a killed run left without tags, if the machine never ran.
  - cloudstack_instances - with ``port_forward``, a new cluster uses the source NAT address of the destroyed one, and acquires no second address.
  - cloudstack_instances, cloudstack inventory - a domain administrator can name a project without being a member.
  - instances_cloudstack, instances_exoscale - the old host key of an address is also removed if the new machine fails to start.
