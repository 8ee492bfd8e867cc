---
# What is added to the README's inventory. As on that page, 192.0.2 stands for the machines' network.
all:
  vars:
    firewall_enabled: true
    firewall_admin_cidrs: [192.0.2.1] # this computer
    firewall_team_cidrs: [192.0.2.98] # the computer in tests/test_team.py
    firewall_public_ports: [31999]
    aurora_cluster_logins: {ann: 'ann "of" #shop', bob: bob-of-the-bank}
    aurora_cluster_colocated_agents: true
    aurora_cluster_job_roles:
      shop: {uid: 2001, logins: [ann], secrets: {database: shop-database-4711}, directories: [/srv/shop]}
      bank: {uid: 2002, logins: [bob]}
    zookeeper_java_options: -Xms128m -Xmx256m -XX:TieredStopAtLevel=1 # it does not run long enough for the optimising compiler
    aurora_cluster_write_secrets: true # the scenario also runs in CI
    aurora_cluster_secrets: {operator: "{{ vault_operator }}"}
    cluster_monitoring_receiver: {webhook_configs: [{url: "{{ vault_hook }}"}]}

aurora_cluster:
  vars:
    # The only value of the README that is replaced: CI cannot download a release. The scenario aurora has the upstream scheduler.
    aurora_scheduler_release: ""
    ansible_ssh_common_args: -F ssh/config # ssh does not look for ~/.ssh in $HOME
  children:
    zookeeper:
      hosts:
        node1: {zookeeper_id: 1}
        node2: {zookeeper_id: 2}
        Three.Example.org: {zookeeper_id: 3, ansible_host: 192.0.2.13}
    mesos_slave:
      hosts: {Three.Example.org: }
    cluster_balancer:
      vars:
        cluster_balancer_routes: {shop.example.org: shop/prod/web}
