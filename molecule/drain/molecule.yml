---
# Four machines that are only agents are rebooted in batches of two, with TLS, a service under load and a running dump.
{}
