---
burst: {bytes: 65536, done: false, state: TASK_FINISHED}
fsync: {bytes: 0, done: false, state: TASK_FAILED}
health_with_error_status: {bytes: 5, done: true, state: TASK_FAILED}
healthy: {bytes: 5, done: true, state: TASK_KILLED}
huge_burst: {bytes: 65536, done: false, state: TASK_FINISHED}
log_near_disk: {bytes: 32000005, done: true, state: TASK_FINISHED}
log_within_disk: {bytes: 15000005, done: true, state: TASK_FINISHED}
no_route_with_port: {bytes: 0, done: false, state: TASK_FAILED}
one_route_without_port: {bytes: 0, done: false, state: TASK_FAILED}
output_by_name: {bytes: 5, done: true, state: TASK_FINISHED}
quick_stop: {bytes: 5, done: true, state: TASK_KILLED}
routed: {bytes: 5, done: true, state: TASK_KILLED}
routed_on_loopback: {bytes: 5, done: true, state: TASK_FAILED}
routed_without_announce: {bytes: 0, done: false, state: TASK_FAILED}
slow_stop: {bytes: 0, done: false, state: TASK_KILLED}
standby: {bytes: 5, done: true, state: TASK_FAILED}
