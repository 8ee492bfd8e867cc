# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The filters that this collection's own playbooks and roles call. The docstring of each function describes it.

filter/internal.py is a link to this file. Ansible loads a link like any file, but ansible-doc does not list its filters.
A release has offered each name without an underscore, so that name must stay. A new name begins with an underscore.
"""

from __future__ import annotations

from ansible_collections.aurora.cluster.plugins.module_utils._logins import remove_logins
from ansible_collections.aurora.cluster.plugins.plugin_utils import (
    _archives,
    _backup,
    _builds,
    _component,
    _directories,
    _drill,
    _endpoints,
    _former_filters,
    _hosts_entries,
    _hosts_here,
    _local_machines,
    _machine_packages,
    _mesos,
    _monitored,
    _networks,
    _receivers,
    _replacement,
    _scheduler_kind,
    _settings,
    _status,
    _summary,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._crash_reports import Filters
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory import reader
from ansible_collections.aurora.cluster.plugins.plugin_utils._plan import (
    hosts_of_plays,
    machine_updates,
    machines,
    plan,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight import asked, cluster_problems, machine_problems


class FilterModule(Filters):
    def filters(self) -> dict[str, object]:
        return {
            "built": _archives.built,
            "backup_components": _backup.backup_components,
            "backup_contents": _backup.backup_contents,
            "backup_manifest": _backup.backup_manifest,
            "backup_problems": _backup.backup_problems,
            "backup_sources": _backup.backup_sources,
            "cluster_backups": _backup.cluster_backups,
            "_restored": _backup.restored,
            "build_problems": _builds.build_problems,
            "_given_for_this_run": _builds.given_for_this_run,
            "digests": _component.digests,
            "packed": _component.packed,
            "unit_files": _component.unit_files,
            "_component_directories": _directories.component_directories,
            "drill": _drill.drill,
            "drill_result": _drill.drill_result,
            "drill_table": _drill.drill_table,
            "agent_names": _endpoints.agent_names,
            "cluster_name": _endpoints.cluster_name,
            "quorum": _endpoints.quorum,
            "_scheduler_addresses": _endpoints.scheduler_addresses,
            "setting": _endpoints.setting,
            "cluster_table": _former_filters.cluster_table,
            "_deprecate_playbook": _former_filters.deprecate_playbook,
            "missing_controllers": _former_filters.missing_controllers,
            "_renamed": _former_filters.renamed,
            "without_userinfo": _former_filters.without_userinfo,
            "_hosts_lines": _hosts_entries.hosts_lines,
            "hosts_here": _hosts_here.hosts_here,
            "local_apt_sources": _local_machines.local_apt_sources,
            "local_bridge": _local_machines.local_bridge,
            "machine_packages": _machine_packages.machine_packages,
            "_remove_logins": remove_logins,
            "_mesos": _mesos.mesos,
            "_replaced_packages": _mesos.replaced_by,
            "_monitored": _monitored.targets,
            "_monitored_on": _monitored.monitored_on,
            "allows": _networks.allows,
            "_hosts_files_to_write": hosts_of_plays.hosts_files_to_write,
            "_hosts_left_out": hosts_of_plays.hosts_left_out,
            "_lock_hosts": hosts_of_plays.lock_hosts,
            "_silent_daemons": hosts_of_plays.silent_daemons,
            "_unseen": hosts_of_plays.unseen,
            "_with_whole_values": hosts_of_plays.with_whole_values,
            "_machine_wishes": machine_updates.read_wishes,
            "_machine_plan": machine_updates.machine_plan,
            "_machine_turns": machine_updates.machine_turns,
            "_machine_step": machines.next_step,
            "cluster_plan": plan.cluster_plan,
            "plan_hosts": plan.plan_hosts,
            "preloaded": plan.preloaded,
            "programs": plan.programs,
            "security_change": plan.security_change,
            "machine_directories": asked.machine_directories,
            "cluster_problems": cluster_problems.cluster_problems,
            "machine_problems": machine_problems.machine_problems,
            "_machines_without_address": machine_problems.machines_without_address,
            "_read": reader.read_in_template,
            "_alertmanager_settings": _receivers.alertmanager_settings,
            "_receiver_secrets": _receivers.receiver_secrets,
            "_replaced_jobs": _replacement.job_plan,
            "_replacement": _replacement.begin,
            "_scheduler_kind": _scheduler_kind.scheduler_kind,
            "command_flags": _settings.command_flags,
            "holds_secret": _settings.holds_secret,
            "mesos_credentials": _settings.mesos_credentials,
            "mesos_environment": _settings.mesos_environment,
            "mesos_pairs": _settings.mesos_pairs,
            "secret_files": _settings.secret_files,
            "cluster_units": _summary.cluster_units,
            "_components": _summary.components,
            "interfaces": _summary.interfaces,
            "cluster_status": _status.cluster_status,
        }
