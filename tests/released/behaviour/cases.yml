---
# More about the jobs of tasks.aurora.
#   routes: the port of each route that names the job
#   slow: the job takes minutes
#   exception: the job does not work unchanged, and docs/porting.md has these words about it
#   remedy: keys for its routes, its processes or its HTTP check, with which it works as before
routed: {routes: [http]}
one_route_without_port: {routes: [http, admin]}
no_route_with_port: {routes: [admin], exception: only routes to ports that the job lacks}
routed_without_announce: {routes: [http], exception: a route to a job without `announce`}
routed_on_loopback: {routes: [http], exception: listens only on 127.0.0.1}
standby: {routes: [http], exception: "`standby: true`", remedy: {route: {standby: true}}}
health_with_error_status: {exception: returns an error status, remedy: {check: {expected_response_code: 501}}}
slow_stop: {slow: true}
huge_burst: {exception: Node.js that prints over 1 MB, remedy: &plain {process: {logger: {mode: plain}}}}
fsync: {exception: calls `fsync`, remedy: *plain}
log_near_disk: {exception: reads its own logs, remedy: *plain}
