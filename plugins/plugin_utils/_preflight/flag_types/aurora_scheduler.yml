---
# The flags of Aurora 0.22 whose values have a form, by type (FLAG_VALUES in variables.py), as in embedded/aurora's flags.json.
# The last line of a list has the flags of later releases (scheduler_flags.py).
aurora_scheduler:
  boolean:
    [
      allow_container_volumes, allow_docker_parameters, allow_gpu_resource, enable_mesos_fetcher, enable_preemptor, enable_revocable_cpus,
      enable_revocable_ram, enable_update_affinity, framework_announce_principal, hold_offers_forever, kerberos_debug, partition_aware,
      populate_discovery_info, receive_revocable_resources, require_docker_use_executor, sla_aware_kill_non_prod, thermos_home_in_sandbox, zk_in_proc,
      http_offer_set_filter_enabled,
    ]
  data: [dlog_max_entry_size, thermos_executor_ram]
  duration:
    [
      async_slot_stat_update_interval, async_task_stat_update_interval, backup_interval, cron_start_initial_backoff, cron_start_max_backoff,
      dlog_shutdown_grace_period, dlog_snapshot_interval, first_schedule_delay, flapping_task_threshold, framework_failover_timeout,
      history_min_retention_threshold, history_prune_threshold, host_maintenance_polling_interval, initial_flapping_task_delay,
      initial_schedule_penalty, initial_task_kill_retry_interval, job_update_history_pruning_interval, job_update_history_pruning_threshold,
      max_flapping_task_delay, max_leading_duration, max_registration_delay, max_reschedule_task_delay_on_startup, max_schedule_penalty,
      max_sla_duration_secs, min_offer_hold_time, native_log_election_timeout, native_log_read_timeout, native_log_write_timeout,
      offer_filter_duration, offer_hold_jitter_window, offer_reservation_duration, preemption_delay, preemption_slot_hold_time,
      preemption_slot_search_initial_delay, preemption_slot_search_interval, reconciliation_explicit_batch_interval, reconciliation_explicit_interval,
      reconciliation_implicit_interval, reconciliation_initial_delay, reconciliation_schedule_spread, sla_aware_kill_retry_max_delay,
      sla_aware_kill_retry_min_delay, sla_coordinator_timeout, sla_stat_refresh_interval, stat_retention_period, stat_sampling_interval,
      transient_task_state_timeout, unavailability_threshold, update_affinity_reservation_hold_time, zk_connection_timeout, zk_session_timeout,
      http_offer_set_task_fetch_interval, http_offer_set_timeout, probabilistic_priority_assigner_task_fetch_interval,
    ]
  float:
    [
      max_schedule_attempts_per_sec, thermos_executor_cpu,
      probabilistic_priority_assigner_exponent,
    ]
  integer:
    [
      async_worker_threads, cron_scheduler_num_threads, cron_scheduling_max_batch_size, history_max_per_job_threshold, http_port,
      job_update_history_per_job_threshold, max_parallel_coordinated_maintenance, max_saved_backups, max_status_update_batch_size,
      max_task_event_batch_size, max_tasks_per_job, max_tasks_per_schedule_attempt, max_update_action_batch_size, max_update_instance_failures,
      min_required_instances_for_sla_check, native_log_election_retries, native_log_quorum_size, offer_static_ban_cache_max_size,
      preemption_reservation_max_batch_size, reconciliation_explicit_batch_size, scheduling_max_batch_size, sla_aware_action_max_batch_size,
      http_offer_set_max_retries, http_offer_set_max_starting_tasks_per_slave, http_offer_set_timeout_ms,
    ]
