---
# Adds the addresses of `newcomers` to the rules that a machine has. The next run that configures its firewall writes them in their usual order.
- name: Allow the new machines through the firewall
  ansible.builtin.command:
    argv: "{{ ['sh', '-euc', __script, 'sh'] + __addresses }}"
  vars:
    __addresses: "{{ (newcomers | map('extract', hostvars) | map(attribute='cluster_address', default=[]) | list
      + newcomers | map('extract', hostvars) | map(attribute='ansible_host', default=[]) | list) | flatten | unique }}"
    __script: |
      rules=/etc/aurora-cluster/firewall.nft
      [ -e "$rules" ] || exit 0
      for address; do
        family=ip
        case $address in
          *:*) family=ip6 ;;
          *[!0-9.]*) continue ;; # a name
        esac
        rule="$family saddr $address accept"
        if ! grep -qF "$rule" "$rules"; then
          nft insert rule inet aurora_cluster input "$rule"
          sed -i "s/^ *iif lo accept$/&\\n    $rule/" "$rules"
          echo "$rule"
        fi
      done
  register: __let_in
  changed_when: __let_in.stdout | default('') | length > 0
