---
burst: {bytes: 800005, done: true, state: TASK_FINISHED}
fsync: {bytes: 5, done: true, state: TASK_FINISHED}
health_with_error_status: {bytes: 5, done: true, state: TASK_KILLED}
healthy: {bytes: 5, done: true, state: TASK_KILLED}
huge_burst: {bytes: 20000005, done: true, state: TASK_FINISHED}
log_near_disk: {bytes: 32000005, done: true, state: TASK_FINISHED}
log_within_disk: {bytes: 15000005, done: true, state: TASK_FINISHED}
no_route_with_port: {bytes: 5, done: true, state: TASK_KILLED}
one_route_without_port: {bytes: 5, done: true, state: TASK_KILLED}
output_by_name: {bytes: 2, done: false, state: TASK_FINISHED}
quick_stop: {bytes: 5, done: true, state: TASK_KILLED}
routed: {bytes: 5, done: true, state: TASK_KILLED}
routed_on_loopback: {bytes: 5, done: true, state: TASK_KILLED}
routed_without_announce: {bytes: 5, done: true, state: TASK_KILLED}
slow_stop: {bytes: 5, done: true, state: TASK_KILLED}
standby: {bytes: 5, done: true, state: TASK_KILLED}
