# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What Aurora's messages consist of, as the schedulers 0.22 and 0.25 have them.

A structure or a call is a list of NUMBER NAME TYPE. A type is bool, i32, i64, double, string, an enumeration, a structure, or
"set T", "list T", "map K V" of such. A call's fields are its arguments; every call is answered with a Response.
Some are in no message, with what they consist of: the executor writes RunnerCkpt to the agent's disk, and a scheduler's backup is a Snapshot, of
which only the fields stand here that somebody reads.
"""

from __future__ import annotations

ENUMERATIONS = {
    "CronCollisionPolicy": {"KILL_EXISTING": 0, "CANCEL_NEW": 1, "RUN_OVERLAP": 2},
    "JobUpdateAction": {
        "INSTANCE_UPDATED": 1,
        "INSTANCE_ROLLED_BACK": 2,
        "INSTANCE_UPDATING": 3,
        "INSTANCE_ROLLING_BACK": 4,
        "INSTANCE_UPDATE_FAILED": 5,
        "INSTANCE_ROLLBACK_FAILED": 6,
    },
    "JobUpdatePulseStatus": {"OK": 1, "FINISHED": 2},
    "JobUpdateStatus": {
        "ROLLING_FORWARD": 0,
        "ROLLING_BACK": 1,
        "ROLL_FORWARD_PAUSED": 2,
        "ROLL_BACK_PAUSED": 3,
        "ROLLED_FORWARD": 4,
        "ROLLED_BACK": 5,
        "ABORTED": 6,
        "ERROR": 7,
        "FAILED": 8,
        "ROLL_FORWARD_AWAITING_PULSE": 9,
        "ROLL_BACK_AWAITING_PULSE": 10,
    },
    "MaintenanceMode": {"NONE": 1, "SCHEDULED": 2, "DRAINING": 3, "DRAINED": 4},
    "Mode": {"RW": 1, "RO": 2},
    "ProcessState": {"WAITING": 0, "FORKED": 1, "RUNNING": 2, "SUCCESS": 3, "KILLED": 4, "FAILED": 5, "LOST": 6},
    "ResponseCode": {
        "INVALID_REQUEST": 0,
        "OK": 1,
        "ERROR": 2,
        "WARNING": 3,
        "AUTH_FAILED": 4,
        "JOB_UPDATING_ERROR": 5,
        "ERROR_TRANSIENT": 6,
    },
    "ScheduleStatus": {
        "INIT": 11,
        "THROTTLED": 16,
        "PENDING": 0,
        "ASSIGNED": 9,
        "STARTING": 1,
        "RUNNING": 2,
        "FINISHED": 3,
        "PREEMPTING": 13,
        "RESTARTING": 12,
        "DRAINING": 17,
        "FAILED": 4,
        "KILLED": 5,
        "KILLING": 6,
        "LOST": 7,
        "PARTITIONED": 18,
    },
    "TaskState": {
        "ACTIVE": 0,
        "SUCCESS": 1,
        "FAILED": 2,
        "KILLED": 3,
        "LOST": 4,
        "CLEANING": 5,
        "FINALIZING": 6,
    },
}

_TASK_CONFIG = (
    "7 isService bool, 11 priority i32, 13 maxTaskFailures i32, 17 owner Identity, 18 production bool, 20 "
    "constraints set Constraint, 22 taskLinks map string string, 23 contactEmail string, 25 executorConfig "
    "ExecutorConfig, 27 metadata set Metadata, 28 job JobKey, 29 container Container, 30 tier string, 32 "
    "resources set Resource, 33 mesosFetcherUris set MesosFetcherURI, 34 partitionPolicy PartitionPolicy, 35 "
    "slaPolicy SlaPolicy"
)

STRUCTURES = {
    "AppcImage": "1 name string, 2 imageId string",
    "AssignedTask": (
        "1 taskId string, 2 slaveId string, 3 slaveHost string, 4 task TaskConfig, 5 assignedPorts map string i32, "
        "6 instanceId i32"
    ),
    "BatchJobUpdateStrategy": "1 groupSize i32, 2 autopauseAfterBatch bool",
    "ConfigGroup": "1 config TaskConfig, 3 instances set Range",
    "ConfigSummary": "1 key JobKey, 2 groups set ConfigGroup",
    "ConfigSummaryResult": "1 summary ConfigSummary",
    "Constraint": "1 name string, 2 constraint TaskConstraint",
    "Container": "1 mesos MesosContainer, 2 docker DockerContainer",
    "CoordinatorSlaPolicy": "1 coordinatorUrl string, 2 statusKey string",
    "CountSlaPolicy": "1 count i64, 2 durationSecs i64",
    "DockerContainer": "1 image string, 2 parameters list DockerParameter",
    "DockerImage": "1 name string, 2 tag string",
    "DockerParameter": "1 name string, 2 value string",
    "DrainHostsResult": "1 statuses set HostStatus",
    "EndMaintenanceResult": "1 statuses set HostStatus",
    "ExecutorConfig": "1 name string, 2 data string",
    "ExplicitReconciliationSettings": "1 batchSize i32",
    "GetJobUpdateDetailsResult": "1 details JobUpdateDetails, 2 detailsList list JobUpdateDetails",
    "GetJobUpdateDiffResult": (
        "1 add set ConfigGroup, 2 remove set ConfigGroup, 3 update set ConfigGroup, 4 unchanged set ConfigGroup"
    ),
    "GetJobUpdateSummariesResult": "1 updateSummaries list JobUpdateSummary",
    "GetJobsResult": "1 configs set JobConfiguration",
    "GetPendingReasonResult": "1 reasons set PendingReason",
    "GetQuotaResult": (
        "1 quota ResourceAggregate, 2 prodSharedConsumption ResourceAggregate, 3 nonProdSharedConsumption "
        "ResourceAggregate, 4 prodDedicatedConsumption ResourceAggregate, 5 nonProdDedicatedConsumption "
        "ResourceAggregate"
    ),
    "GetTierConfigResult": "1 defaultTierName string, 2 tiers set TierConfig",
    "HostStatus": "1 host string, 2 mode MaintenanceMode",
    "Hosts": "1 hostNames set string",
    "Identity": "2 user string",
    "Image": "1 docker DockerImage, 2 appc AppcImage",
    "InstanceKey": "1 jobKey JobKey, 2 instanceId i32",
    "InstanceTaskConfig": "1 task TaskConfig, 2 instances set Range",
    "JobConfiguration": (
        "4 cronSchedule string, 5 cronCollisionPolicy CronCollisionPolicy, 6 taskConfig TaskConfig, 7 owner "
        "Identity, 8 instanceCount i32, 9 key JobKey"
    ),
    "JobInstanceUpdateEvent": "1 instanceId i32, 2 timestampMs i64, 3 action JobUpdateAction, 4 message string",
    "JobKey": "1 role string, 2 environment string, 3 name string",
    "JobStats": "1 activeTaskCount i32, 2 finishedTaskCount i32, 3 failedTaskCount i32, 4 pendingTaskCount i32",
    "JobSummary": "1 job JobConfiguration, 2 stats JobStats, 3 nextCronRunMs i64",
    "JobSummaryResult": "1 summaries set JobSummary",
    "JobUpdate": "1 summary JobUpdateSummary, 2 instructions JobUpdateInstructions",
    "JobUpdateDetails": (
        "1 update JobUpdate, 2 updateEvents list JobUpdateEvent, 3 instanceEvents list JobInstanceUpdateEvent"
    ),
    "JobUpdateEvent": "1 status JobUpdateStatus, 2 timestampMs i64, 3 user string, 4 message string",
    "JobUpdateInstructions": (
        "1 initialState set InstanceTaskConfig, 2 desiredState InstanceTaskConfig, 3 settings JobUpdateSettings"
    ),
    "JobUpdateKey": "1 job JobKey, 2 id string",
    "JobUpdateQuery": (
        "2 role string, 3 jobKey JobKey, 4 user string, 5 updateStatuses set JobUpdateStatus, 6 offset i32, 7 "
        "limit i32, 8 key JobUpdateKey"
    ),
    "JobUpdateRequest": (
        "1 taskConfig TaskConfig, 2 instanceCount i32, 3 settings JobUpdateSettings, 4 metadata set Metadata"
    ),
    "JobUpdateSettings": (
        "1 updateGroupSize i32, 2 maxPerInstanceFailures i32, 3 maxFailedInstances i32, 5 "
        "minWaitInInstanceRunningMs i32, 6 rollbackOnFailure bool, 7 updateOnlyTheseInstances set Range, 8 "
        "waitForBatchCompletion bool, 9 blockIfNoPulsesAfterMs i32, 10 slaAware bool, 11 updateStrategy "
        "JobUpdateStrategy"
    ),
    "JobUpdateState": "1 status JobUpdateStatus, 2 createdTimestampMs i64, 3 lastModifiedTimestampMs i64",
    "JobUpdateStrategy": (
        "1 queueStrategy QueueJobUpdateStrategy, 2 batchStrategy BatchJobUpdateStrategy, 3 varBatchStrategy "
        "VariableBatchJobUpdateStrategy"
    ),
    "JobUpdateSummary": "3 user string, 4 state JobUpdateState, 5 key JobUpdateKey, 6 metadata set Metadata",
    "LimitConstraint": "1 limit i32",
    "ListBackupsResult": "1 backups set string",
    "Lock": "1 key LockKey, 2 token string, 3 user string, 4 timestampMs i64, 5 message string",
    "LockKey": "1 job JobKey",
    "MaintenanceStatusResult": "1 statuses set HostStatus",
    "MesosContainer": "1 image Image, 2 volumes list Volume",
    "MesosFetcherURI": "1 value string, 2 extract bool, 3 cache bool, 4 outputFile string",
    "Metadata": "1 key string, 2 value string",
    "Package": "1 role string, 2 name string, 3 version i32",
    "PartitionPolicy": "1 reschedule bool, 2 delaySecs i64",
    "PendingReason": "1 taskId string, 2 reason string",
    "PercentageSlaPolicy": "1 percentage double, 2 durationSecs i64",
    "PopulateJobResult": "2 taskConfig TaskConfig",
    "PulseJobUpdateResult": "1 status JobUpdatePulseStatus",
    "ProcessStatus": (
        "1 seq i64, 3 process string, 5 state ProcessState, 6 start_time double, 7 pid i32, 8 stop_time double, 9 "
        "return_code i32, 10 coordinator_pid i32, 11 fork_time double"
    ),
    "QueryRecoveryResult": "1 tasks set ScheduledTask",
    "QueueJobUpdateStrategy": "1 groupSize i32",
    "Range": "1 first i32, 2 last i32",
    "Resource": "1 numCpus double, 2 ramMb i64, 3 diskMb i64, 4 namedPort string, 5 numGpus i64, 6 ipAddr i64",
    "ResourceAggregate": "4 resources set Resource",
    "Response": "1 responseCode ResponseCode, 3 result Result, 5 serverInfo ServerInfo, 6 details list ResponseDetail",
    "ResponseDetail": "1 message string",
    "Result": (
        "1 populateJobResult PopulateJobResult, 3 scheduleStatusResult ScheduleStatusResult, 4 getJobsResult "
        "GetJobsResult, 5 getQuotaResult GetQuotaResult, 6 listBackupsResult ListBackupsResult, 7 "
        "startMaintenanceResult StartMaintenanceResult, 8 drainHostsResult DrainHostsResult, 9 queryRecoveryResult "
        "QueryRecoveryResult, 10 maintenanceStatusResult MaintenanceStatusResult, 11 endMaintenanceResult "
        "EndMaintenanceResult, 17 roleSummaryResult RoleSummaryResult, 18 jobSummaryResult JobSummaryResult, 20 "
        "configSummaryResult ConfigSummaryResult, 21 getPendingReasonResult GetPendingReasonResult, 22 "
        "startJobUpdateResult StartJobUpdateResult, 23 getJobUpdateSummariesResult GetJobUpdateSummariesResult, 24 "
        "getJobUpdateDetailsResult GetJobUpdateDetailsResult, 25 pulseJobUpdateResult PulseJobUpdateResult, 26 "
        "getJobUpdateDiffResult GetJobUpdateDiffResult, 27 getTierConfigResult GetTierConfigResult"
    ),
    "RoleSummary": "1 role string, 2 jobCount i32, 3 cronJobCount i32",
    "RoleSummaryResult": "1 summaries set RoleSummary",
    "RunnerCkpt": "1 runner_header RunnerHeader, 2 process_status ProcessStatus, 3 task_status TaskStatus",
    "RunnerHeader": (
        "1 task_id string, 2 launch_time_ms i64, 3 sandbox string, 4 hostname string, 5 user string, 6 ports map "
        "string i64, 7 log_dir string, 8 uid i32"
    ),
    "ScheduleStatusResult": "1 tasks list ScheduledTask",
    "ScheduledTask": (
        "1 assignedTask AssignedTask, 2 status ScheduleStatus, 3 failureCount i32, 4 taskEvents list TaskEvent, 5 "
        "ancestorId string, 6 timesPartitioned i32"
    ),
    "ServerInfo": "1 clusterName string, 3 statsUrlPrefix string",
    "SlaPolicy": (
        "1 percentageSlaPolicy PercentageSlaPolicy, 2 countSlaPolicy CountSlaPolicy, 3 coordinatorSlaPolicy "
        "CoordinatorSlaPolicy"
    ),
    # Of backups since 0.12. Until 0.13 amounts and ports have fields of their own, and until 0.19 both ways stand side by side.
    "SavedAssignedTask": "4 task SavedTaskConfig, 6 instanceId i32",
    "SavedCronJob": "3 jobConfiguration SavedJobConfiguration",
    "SavedInstanceTaskConfig": "1 task SavedTaskConfig, 2 instances set Range",
    "SavedJobConfiguration": (
        "4 cronSchedule string, 5 cronCollisionPolicy CronCollisionPolicy, 6 taskConfig SavedTaskConfig, 7 owner "
        "Identity, 8 instanceCount i32, 9 key JobKey"
    ),
    "SavedJobUpdate": "1 summary JobUpdateSummary, 2 instructions SavedJobUpdateInstructions",
    "SavedJobUpdateDetails": "1 update SavedJobUpdate",
    "SavedJobUpdateInstructions": "1 initialState set SavedInstanceTaskConfig, 2 desiredState SavedInstanceTaskConfig",
    "SavedQuota": "1 role string, 2 quota SavedResourceAggregate",
    "SavedResourceAggregate": "1 numCpus double, 2 ramMb i64, 3 diskMb i64, 4 resources set Resource",
    "SavedTask": "1 assignedTask SavedAssignedTask, 2 status ScheduleStatus",
    "SavedTaskConfig": f"{_TASK_CONFIG}, 8 numCpus double, 9 ramMb i64, 10 diskMb i64, 21 requestedPorts set string",
    "SavedUpdate": "1 details SavedJobUpdateDetails",
    "SchedulerMetadata": "1 frameworkId string",
    "Snapshot": (
        "1 timestamp i64, 4 tasks set SavedTask, 5 cronJobs set SavedCronJob, 6 schedulerMetadata SchedulerMetadata, "
        "8 quotaConfigurations set SavedQuota, 10 jobUpdateDetails set SavedUpdate, 11 dbScript list string"
    ),
    "StartJobUpdateResult": "1 key JobUpdateKey, 2 updateSummary JobUpdateSummary",
    "StartMaintenanceResult": "1 statuses set HostStatus",
    "TaskConfig": _TASK_CONFIG,
    "TaskConstraint": "1 value ValueConstraint, 2 limit LimitConstraint",
    "TaskEvent": "1 timestamp i64, 2 status ScheduleStatus, 3 message string, 4 scheduler string",
    "TaskQuery": (
        "2 jobName string, 4 taskIds set string, 5 statuses set ScheduleStatus, 7 instanceIds set i32, 9 "
        "environment string, 10 slaveHosts set string, 11 jobKeys set JobKey, 12 offset i32, 13 limit i32, 14 role "
        "string"
    ),
    "TaskStatus": "1 state TaskState, 2 timestamp_ms i64, 3 runner_pid i32, 4 runner_uid i32",
    "TierConfig": "1 name string, 2 settings map string string",
    "ValueConstraint": "1 negated bool, 2 values set string",
    "VariableBatchJobUpdateStrategy": "1 groupSizes list i32, 2 autopauseAfterBatch bool",
    "Volume": "1 containerPath string, 2 hostPath string, 3 mode Mode",
}

CALLS = {
    "abortJobUpdate": "1 key JobUpdateKey, 3 message string",
    "addInstances": "3 key InstanceKey, 4 count i32",
    "commitRecovery": "",
    "createJob": "1 description JobConfiguration",
    "deleteRecoveryTasks": "1 query TaskQuery",
    "descheduleCronJob": "4 job JobKey",
    "drainHosts": "1 hosts Hosts",
    "endMaintenance": "1 hosts Hosts",
    "forceTaskState": "1 taskId string, 2 status ScheduleStatus",
    "getConfigSummary": "1 job JobKey",
    "getJobSummary": "1 role string",
    "getJobUpdateDetails": "1 key JobUpdateKey, 2 query JobUpdateQuery",
    "getJobUpdateDiff": "1 request JobUpdateRequest",
    "getJobUpdateSummaries": "1 jobUpdateQuery JobUpdateQuery",
    "getJobs": "1 ownerRole string",
    "getPendingReason": "1 query TaskQuery",
    "getQuota": "1 ownerRole string",
    "getRoleSummary": "",
    "getTasksStatus": "1 query TaskQuery",
    "getTasksWithoutConfigs": "1 query TaskQuery",
    "getTierConfigs": "",
    "killTasks": "4 job JobKey, 5 instances set i32, 6 message string",
    "listBackups": "",
    "maintenanceStatus": "1 hosts Hosts",
    "pauseJobUpdate": "1 key JobUpdateKey, 3 message string",
    "performBackup": "",
    "populateJobConfig": "1 description JobConfiguration",
    "pruneTasks": "1 query TaskQuery",
    "pulseJobUpdate": "1 key JobUpdateKey",
    "queryRecovery": "1 query TaskQuery",
    "replaceCronTemplate": "1 config JobConfiguration",
    "restartShards": "3 shardIds set i32, 5 job JobKey",
    "resumeJobUpdate": "1 key JobUpdateKey, 3 message string",
    "rollbackJobUpdate": "1 key JobUpdateKey, 2 message string",
    "scheduleCronJob": "1 description JobConfiguration",
    "setQuota": "1 ownerRole string, 2 quota ResourceAggregate",
    "slaDrainHosts": "1 hosts Hosts, 2 defaultSlaPolicy SlaPolicy, 3 timeoutSecs i64",
    "snapshot": "",
    "stageRecovery": "1 backupId string",
    "startCronJob": "4 job JobKey",
    "startJobUpdate": "1 request JobUpdateRequest, 3 message string",
    "startMaintenance": "1 hosts Hosts",
    "triggerExplicitTaskReconciliation": "1 settings ExplicitReconciliationSettings",
    "triggerImplicitTaskReconciliation": "",
    "unloadRecovery": "",
}
