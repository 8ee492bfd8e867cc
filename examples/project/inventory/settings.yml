---
all:
  vars:
    aurora_cluster_name: example
    aurora_cluster_packages: {directory: "{{ ansible_config_file | dirname }}/packages"}
    aurora_cluster_secrets_encrypted: true
    cluster_balancer_routes: {"*": www-data/prod/hello_web}
    # For production, select the upstream scheduler:
    # aurora_scheduler_release: 0.25.0
