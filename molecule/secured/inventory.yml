---
all:
  vars:
    aurora_cluster_provider: local
    aurora_cluster_security: tls
    aurora_scheduler_tls_port: 8443
    firewall_enabled: true
    firewall_admin_cidrs: ["{{ instances_local_subnet }}.1"] # this computer
    firewall_team_cidrs: ["{{ instances_local_subnet }}.98"] # the computer in tests/test_team.py
    aurora_cluster_logins: {ann: 'ann "of" #shop', bob: bob-of-the-bank}
    aurora_cluster_job_roles:
      shop: {uid: 2001, logins: [ann], secrets: {database: shop-database-4711}, directories: [/srv/shop]}
      bank: {uid: 2002, logins: [bob]}
    cluster_balancer_routes: {shop.example.org: shop/prod/web}
    firewall_public_ports: [31999]
    instances_local_cluster: mol-secured
    instances_local_subnet: "{{ instances_local_cluster | aurora.cluster.local_subnet }}"
    instances_local_directory: /var/lib/aurora-cluster/{{ instances_local_cluster }}
    zookeeper_java_options: -Xms128m -Xmx256m -XX:TieredStopAtLevel=1 # it does not run long enough for the optimising compiler
    hosts_block: mol-secured
    aurora_cluster_packages: {directory: "{{ inventory_dir }}/../../.cache/packages"}
    aurora_cluster_secrets: {operator: "{{ vault_operator }}"}
    cluster_monitoring_receiver: {webhook_configs: [{url: "{{ vault_hook }}"}]}
    # Made up for this scenario, and encrypted with the file vault_password.
    vault_operator: !vault |
      $ANSIBLE_VAULT;1.1;AES256
      38666661326633336231383233383766313866623930656531383337313364643134333239623437
      3236313866363466363630653230333237366130353264350a613336666239313033396233326363
      37383133333139326137633961626431663931663462373932383465613332303264373130613762
      3535633630316461380a653664353936333434373536626634326536333864613265643538613030
      35343765393031333630643666333965383532366361656431656362633335353737
    vault_hook: !vault |
      $ANSIBLE_VAULT;1.1;AES256
      63343565613237633037383038633166383337326535343263343237303065653737313036333534
      6362636665623533323633386564666366646464613038360a616164663739633437353766616563
      62343738356462343539303162666635326534353939343963633964666636633530333230323861
      3533376562633137650a356537383466316161373437616530393936663662643636376330653032
      32336535336230383166393731616664636165343136343231366534373632633036

aurora_cluster:
  vars:
    ansible_host: "{{ instances_local_subnet }}.{{ instances_local_number }}"
    ansible_user: admin # see prepare.yml
    ansible_ssh_common_args: -F {{ instances_local_directory }}/ssh_config
    ansible_control_path_dir: "{{ instances_local_directory }}/control"
    ansible_python_interpreter: /usr/bin/python3
  children:
    zookeeper:
      hosts:
        One.Example.org: {instances_local_number: 2, zookeeper_id: 1}
        Two.Example.org: {instances_local_number: 3, zookeeper_id: 2}
        Three.Example.org: {instances_local_number: 4, zookeeper_id: 3}
    mesos_master: # who is in these is said by one of the files beside this one
    mesos_slave:
    aurora_scheduler:
    cluster_balancer:
      hosts: {One.Example.org: }
    devtools:
      hosts: {One.Example.org: }
