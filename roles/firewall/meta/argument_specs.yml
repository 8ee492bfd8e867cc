---
argument_specs:
  main:
    short_description: Open the machine to the cluster and administrators, and close it to everybody else
    description:
      - Writes rules for incoming connections into nftables' own table C(inet aurora_cluster). Other tables stay as they are, and outgoing connections
        are not filtered.
      - New rules become permanent only after the controller has connected through them. If it cannot, a timer on the machine restores the old rules.
    options:
      firewall_enabled:
        description: Whether the playbooks keep the rules up to date.
        type: bool
        default: false
      firewall_admin_cidrs:
        description: Addresses and networks that can reach every port, such as C(192.0.2.0/24). They must include the controller's address.
        type: list
        elements: str
        default: []
      firewall_team_cidrs:
        description:
          - Addresses and networks of the teams that run jobs. They can reach C(aurora_scheduler_tls_port), the observers and the public ports.
          - This needs C(aurora_scheduler_tls_port), because the scheduler's other port does not encrypt their passwords.
        type: list
        elements: str
        default: []
        version_added: 1.0.0
      firewall_public_ports:
        description:
          - TCP ports that are open to everyone, such as the task ports C(31000-32000).
          - A range leaves out the HTTP port of a secured Aurora scheduler, because it does not encrypt passwords. If that port must
            be public, list it by itself.
        type: list
        elements: str
        default: []
      firewall_undo_after:
        description: Seconds after which the machine restores its old rules if the controller cannot connect.
        type: int
        default: 60
  absent:
    short_description: Remove the rules from the machine
    description: Other tables stay as they are.
    options: {}
