---
# What the page and Grafana's dashboard show. Lines without a name are one for each machine (or `label`), and of many the highest.
__cluster_monitoring_graphs: "{{ __cluster_monitoring_cluster_graphs + __cluster_monitoring_task_graphs
  + (__cluster_monitoring_route_graphs if groups['cluster_balancer'] | default([]) else []) }}"
__cluster_monitoring_task_graphs:
  - title: Memory of tasks, as a share of their limit
    label: task
    unit: share
    lines:
      - query: topk(8, max by (task) (label_join(aurora_task_memory_bytes / aurora_task_memory_limit_bytes, "task", "/", "aurora_job", "shard")))
  - title: CPU of tasks, as a share of their reservation
    label: task
    unit: share
    lines:
      - query: topk(8, max by (task) (label_join(rate(aurora_task_cpu_seconds_total[5m]) / aurora_task_cpu_limit, "task", "/", "aurora_job", "shard")))
  - title: Disk of tasks, as a share of their limit
    label: task
    unit: share
    lines:
      - query: topk(8, max by (task) (label_join(aurora_task_disk_bytes / aurora_task_disk_limit_bytes, "task", "/", "aurora_job", "shard")))
__cluster_monitoring_route_graphs:
  - title: Requests per second
    label: route
    lines:
      - query: topk(8, sum by (route) (rate(haproxy_backend_http_responses_total{route!=""}[5m])))
  - title: Requests with status 500 or above
    label: route
    unit: share
    lines:
      - query: >-
          topk(8, sum by (route) (rate(haproxy_backend_http_responses_total{route!="", code="5xx"}[5m]))
          / (sum by (route) (rate(haproxy_backend_http_responses_total[5m])) > 0))
  - title: Response time of the last 1024 requests
    label: route
    unit: ms
    lines:
      - query: topk(8, 1000 * max by (route) (haproxy_backend_response_time_average_seconds{route!=""}))
  - title: Open connections
    label: route
    lines:
      - query: topk(8, sum by (route) (haproxy_backend_current_sessions{route!=""}))
__cluster_monitoring_cluster_graphs:
  - title: Tasks
    lines:
      - {name: running, query: sum(master_tasks_running)}
      - {name: waiting for an agent, query: sum(task_store_PENDING)}
      - {name: delayed after a crash, query: sum(task_store_THROTTLED)}
      - {name: recently lost, query: sum(task_store_LOST)}
  - title: Mesos agents
    lines:
      - {name: active, query: sum(master_slaves_active)}
      - {name: not connected, query: sum(master_slaves_disconnected) + sum(master_slaves_unreachable)}
  - title: Allocated to tasks
    unit: share
    lines:
      - {name: processors, query: max(master_cpus_percent)}
      - {name: memory, query: max(master_mem_percent)}
      - {name: disk, query: max(master_disk_percent)}
  - title: CPU in use
    unit: share
    lines:
      - query: topk(8, 1 - avg by (machine) (rate(node_cpu_seconds_total{mode="idle"}[5m])))
  - title: Memory in use
    unit: share
    lines:
      - query: topk(8, max by (machine) (1 - node_memory_MemAvailable_bytes / node_memory_MemTotal_bytes))
  - title: Disk in use
    unit: share
    lines:
      - query: >-
          topk(8, max by (machine) (1 - node_filesystem_avail_bytes{fstype!~"tmpfs|ramfs|squashfs|erofs|udf"} / node_filesystem_size_bytes
          unless node_filesystem_readonly == 1))
  - title: Heap of the Aurora schedulers
    unit: share
    lines:
      - query: topk(8, max by (machine) (jvm_memory_heap_mb_used / jvm_memory_heap_mb_max))
  - title: ZooKeeper latency
    unit: ms
    lines:
      - query: topk(8, max by (machine) (zk_avg_latency))
__cluster_monitoring_now:
  - {title: Leading Mesos master, query: master_elected == 1, label: machine}
  - {title: Leading Aurora scheduler, query: framework_registered == 1, label: machine}
  - {title: Active Mesos agents, query: sum(master_slaves_active)}
  - {title: Running tasks, query: sum(master_tasks_running)}
  - {title: Pending tasks, query: sum(task_store_PENDING)}
  - {title: Allocated memory, query: max(master_mem_percent), unit: share}
