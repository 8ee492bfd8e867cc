---
# What the shop needs from the cluster. Copy this file to group_vars/all beside the inventory.
mesos_slave_package_dependencies: [gunicorn, python3-flask, python3-redis, redis-server]

aurora_cluster_job_roles:
  shop:
    uid: 2001
    directories: ["mesos-slave1:/srv/shop"]
    secrets:
      redis_host: 127.0.0.100 # the balancer on the task's own agent
      redis_password: "{{ lookup('aurora.cluster.password', 'shop-redis') }}"

cluster_balancer_routes:
  shop.example.org: shop/prod/web
  redis: {job: shop/prod/redis, protocol: tcp, listen: 6379}
  "*": www-data/prod/hello_web
