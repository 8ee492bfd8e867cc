---
minor_changes:
  - cloudstack inventory - the option ``owner`` selects the machines of one project, or of the key's own account.
  - cloudstack_instances - ``destroy`` removes the instance group, and names the disks and public addresses that stay.
bugfixes:
  - The sample inventories of both clouds list only the machines that ``provision`` manages. The playbooks refuse a cluster whose machines have
    several owners, unless ``aurora_cluster_several_owners`` is true.
  - cloudstack_instances - names and forwarded ports are free at once after ``destroy``, ``purge`` and a failed start, also for an account that may
    not expunge.
  - exoscale inventory - private addresses are read with ``get-private-network``, because the list of networks may lack them.
