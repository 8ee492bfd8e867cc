---
firewall_enabled: false
firewall_admin_cidrs: []
firewall_team_cidrs: []
firewall_public_ports: []
firewall_undo_after: 60
