---
# The machines by the names that the provider `local` allows. The cluster calls them by the names in inventory.yml.
all:
  vars:
    aurora_cluster_provider: local
    instances_local_cluster: mol-secured
    instances_local_memory: 1536M
    # What ZooKeeper and Mesos depend on. The scenarios default and cloudstack install it on bare machines.
    instances_local_packages: [default-jre-headless, libsasl2-modules, libsvn1, libzookeeper-java, python3-jinja2]

aurora_cluster:
  hosts:
    one: {instances_local_number: 2}
    two: {instances_local_number: 3}
    three: {instances_local_number: 4}
